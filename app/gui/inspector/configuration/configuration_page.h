#pragma once

// The inspector's page about what a node runs with: its files in an editor, its flags, and how they come into use. What
// is written for a node stays while another one is looked at.

#include "gui/inspector/configuration/draft.h"
#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/configuration/line_folds.h"
#include "gui/inspector/configuration/linted.h"
#include "gui/session/inspector_page.h"

#include <QMap>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

class QBoxLayout;
class QCborMap;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace halab::app {

class FileEditor;
class FlagList;
class LabAccess;
class SeriesNames;
class TabStrip;
class WrapLabel;

class ConfigurationPage : public InspectorPage {
    Q_OBJECT

public:
    explicit ConfigurationPage(LabAccess& controller, QWidget* parent = nullptr);

    /// Shows this node, and asks what it has now.
    void show(const Inspected& what) override;
    void add(const lab::EventBatch& events) override;
    void clear() override;

    /// A line of a node's file, or its flags.
    struct Place {
        QString node;
        QString file; ///< empty: the flags
        int line = 0; ///< from 1
    };
    /// Goes there as soon as the node is shown.
    void lookAt(const Place& place);

    /// What is written for the nodes, and none of them has got yet: it would be gone with the lab.
    std::vector<lab::LabCommand> unsent() const;
    /// Gives it to them. They read it when they are reloaded or started.
    void send();
    /// What the student does to a node, by whatever button: one that starts, or reads its files again, gets first what
    /// is written for it here.
    void performWithEdits(const lab::LabCommand& command);
    /// A node that would not start with the flags that are written for it, and why; empty if there is none.
    QString wrongFlags() const;
    /// What the student has written, by node, for bringBack(). With `current`, what all nodes have now, it has each
    /// of their files, whoever changed it, and of the flags only those that are not sent.
    QCborMap edits(const QMap<QString, lab::NodeSettings>& current = {}) const;
    /// The nodes for which that was not there already.
    struct BroughtBack {
        QStringList loaded, waiting;
    };
    /// Into another run of the lab. A file that its node had loaded is loaded again; all else waits in the editor.
    void bringBack(const QCborMap& edits, const std::function<void(const BroughtBack&)>& done);

    FileEditor* editor() const { return m_editor; }
    FlagList* flags() const { return m_flags; }
    TabStrip* files() const { return m_files; } ///< by their paths, and last flagsTab
    static constexpr QLatin1String flagsTab{"--"}; ///< no file of a lab has this path
    QString state() const; ///< what the foot says

Q_SIGNALS:
    /// What the linter says about what is written and not sent yet; nothing while there is no such thing.
    void drafted(const std::optional<std::vector<lab::LintFinding>>& findings);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Kept {
        Draft draft;
        QString file; ///< the one that is shown
        int step = -1; ///< in which it was shown last
        Time readAt = zeroTime; ///< when the node took what it uses
        QString refusal; ///< its answer to the last reload or start
        bool isAsked = false; ///< its answer is awaited
        bool isFileUnread = false; ///< written since it read its files last
        bool areFlagsUnread = false; ///< changed since its start
        QMap<QString, QPair<QString, QList<Finding>>> judged; ///< by file: the text, and what was found
    };
    /// What the foot says, and how.
    struct Said {
        QString text;
        bool isError = false;
    };

    void makeHead(QVBoxLayout* column);
    void makeFoot(QVBoxLayout* column);
    void take(const lab::NodeSettings& settings);
    QString fileToShow(const Kept& kept) const;
    /// Has the linter look at all nodes, beside this thread, if anything has changed since it did.
    void lintSoon();
    void tellDraft();
    /// What is wrong with the file itself, and then what the linter says about it.
    QList<Finding> allFindings(Kept& kept, const Draft::File& file) const;
    void goToWanted();
    /// The first time in a step that a node is shown: to the line or the flag that the step is about.
    void goToStep();
    /// The editor with the current file, or the flags in its place.
    void showFile();
    void showDifference(const Draft& draft);
    void showState();
    void enable(QPushButton* button, bool on);
    FileToJudge toJudge(const Kept& kept, const Draft::File& file) const;
    const QList<Finding>& judge(Kept& kept, const Draft::File& file) const;
    Said stateOf(Kept& kept) const;
    /// Where the first error is that is known of: "line 3", "line 3 of rules.yml". Empty = none is.
    QString firstFault(Kept& kept) const;
    bool isUp() const;
    void reload();
    void restart();
    /// A start, a restart or a reload.
    void sendAndPerform(const lab::LabCommand& command);
    /// Brings what is written to the node and has it read, by a restart where flags have changed.
    void apply();
    void perform(const std::vector<lab::LabCommand>& commands);
    void bringBackTo(
        const lab::NodeView& node, const lab::NodeSettings& settings, const QCborMap& edits, BroughtBack& brought);
    void dropDrafts();
    QString wrongFlagsOf(const std::string& node, lab::NodeKind kind) const;
    void arrange();

    LabAccess& m_controller;
    QMap<QString, Kept> m_kept; ///< by node
    QString m_lookedAt; ///< the name of the file that was shown last, whose ever it was, or flagsTab
    QMap<QString, LineFolds> m_folds; ///< by node and file, of those that are not shown now
    lab::NodeView m_node;
    QMap<QString, lab::NodeKind> m_nodes; ///< of the lab
    Time m_startedAt = zeroTime;
    quint64 m_sent = 0; ///< settings that were asked for before the last change are old
    QTimer m_judgeSoon;
    QList<WrittenNode> m_asked; ///< what the linter was given last
    LintedFiles m_linted;
    std::optional<Place> m_wanted; ///< where to go
    bool m_isLinting = false;
    std::vector<lab::LintFinding> m_said; ///< by the linter, for the guide
    std::optional<std::vector<lab::LintFinding>> m_told; ///< to it
    bool m_isExercise = true;
    bool m_hasAdvice = false; ///< how to mend what the linter finds: in a step with hints it comes with the last one
    std::vector<lab::LintWish> m_wishes; ///< what the step asks the linter
    bool m_isQuiet = true; ///< an exercise's own mistakes are for the student to find, unless its step asks the linter

    QBoxLayout* m_buttons = nullptr;
    TabStrip* m_files = nullptr;
    QLabel* m_difference = nullptr;
    QPushButton* m_undo = nullptr;
    QPushButton* m_given = nullptr;
    FileEditor* m_editor = nullptr;
    SeriesNames* m_series = nullptr; ///< for expressions of rules
    WrapLabel* m_about = nullptr; ///< in the editor's place, of a node without files
    FlagList* m_flags = nullptr;
    WrapLabel* m_state = nullptr;
    QPushButton* m_restart = nullptr;
    QPushButton* m_reload = nullptr;
};

} // namespace halab::app
