#pragma once

// The inspector page for editing a node's configuration files and flags, and for applying them by a reload or restart.
// Each node's edits are retained while another node is shown.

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

    /// Shows the inspected node and requests its current files and flags.
    void show(const Inspected& what) override;
    void add(const lab::EventBatch& events) override;
    void clear() override;

    /// A line in one of a node's files, or the node's flags.
    struct Place {
        QString node;
        QString file; ///< Empty for the flags.
        int line = 0; ///< 1-based.
    };
    /// Navigates to `location` as soon as its node is shown.
    void lookAt(const Place& place);

    /// Returns the commands for all edits not yet sent to their nodes. These edits would be lost if the lab closed.
    std::vector<lab::LabCommand> unsent() const;
    /// Sends all unsent edits to their nodes, which load them at their next reload or start.
    void send();
    /// Performs a student's command from any button. Before a start, restart or reload, sends the node its unsent
    /// edits.
    void performWithEdits(const lab::LabCommand& command);
    /// Returns a message about the first node that would not start with its edited flags, or an empty string.
    QString wrongFlags() const;
    /// Serializes the student's edits by node, for restoreEdits(). Given the `current` settings of all nodes, it
    /// includes every file, whoever changed it, but flags only if they are unsent.
    QCborMap edits(const QMap<QString, lab::NodeSettings>& current = {}) const;
    /// The names of the nodes that restoreEdits() has changed.
    struct BroughtBack {
        /// The nodes that were reloaded with their edits, and those whose edits still have to be applied.
        QStringList loaded, waiting;
    };
    /// Restores the result of saveEdits() in another run of the lab. Files that a node had loaded are loaded again; all
    /// other edits stay pending in the editor.
    void bringBack(const QCborMap& edits, const std::function<void(const BroughtBack&)>& done);

    FileEditor* editor() const { return m_editor; }
    FlagList* flags() const { return m_flags; }
    TabStrip* files() const { return m_files; } ///< The tab IDs are the file paths, followed by flagsTab.
    static constexpr QLatin1String flagsTab{"--"}; ///< The ID of the Flags tab. No lab file has this path.
    QString state() const; ///< Returns the status message in the footer.

Q_SIGNALS:
    /// Emitted when the lint findings for unsent edits change. std::nullopt if there are no such edits, or they are not
    /// linted.
    void drafted(const std::optional<std::vector<lab::LintFinding>>& findings);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The editing and loading state of one node.
    struct Kept {
        Draft draft;
        QString file; ///< The path of the file in the editor.
        int step = -1; ///< The index of the step in which the node was last shown.
        Time readAt = zeroTime; ///< When the node loaded its active configuration.
        QString refusal; ///< The error of the last reload or start; empty on success.
        bool isAsked = false; ///< The result of a reload or start is pending.
        bool isFileUnread = false; ///< A file has changed since the node last loaded its files.
        bool areFlagsUnread = false; ///< The flags have changed since the node started.
        /// The last validated text and its findings, by path, release and features.
        QMap<QString, QPair<QString, QList<Finding>>> judged;
    };
    /// The message shown in the footer.
    struct Said {
        QString text;
        bool isError = false;
    };

    void makeHead(QVBoxLayout* column);
    void makeFoot(QVBoxLayout* column);
    void take(const lab::NodeSettings& settings);
    QString fileToShow(const Kept& kept) const;
    /// Lints all nodes on a worker thread, if anything has changed since the last run.
    void lintSoon();
    /// Emits draftFindingsChanged() if the findings differ from those last emitted.
    void tellDraft();
    /// Returns the file's validation findings and, if it has no errors, its lint findings.
    QList<Finding> allFindings(Kept& kept, const Draft::File& file) const;
    void goToWanted();
    /// Navigates to the line or flag that the current step is about, the first time a node is shown in that step.
    void goToStep();
    /// Shows the current tab: a file in the editor, or the flag list.
    void showFile();
    /// Shows how the draft differs from the lab's version: as text for the current tab, and as a dot on each changed
    /// tab.
    void showDifference(const Draft& draft);
    void showState();
    void enable(QPushButton* button, bool on);
    FileToJudge toJudge(const Kept& kept, const Draft::File& file) const;
    const QList<Finding>& judge(Kept& kept, const Draft::File& file) const;
    Said stateOf(Kept& kept) const;
    /// Returns the location of the first validation error, such as "line 3" or "line 3 of rules.yml", or an empty
    /// string.
    QString firstFault(Kept& kept) const;
    bool isUp() const;
    void reload();
    void restart();
    /// Sends the node its unsent edits, followed by `command`: a start, restart or reload.
    void sendAndPerform(const lab::LabCommand& command);
    /// Sends the draft to the current node. If the node is up, reloads it, or restarts it if flags have changed.
    void apply();
    void perform(const std::vector<lab::LabCommand>& commands);
    void bringBackTo(
        const lab::NodeView& node, const lab::NodeSettings& settings, const QCborMap& edits, BroughtBack& brought);
    void dropDrafts();
    /// Returns why `node` would not start with its edited flags, or an empty string.
    QString wrongFlagsOf(const std::string& node, lab::NodeKind kind) const;
    void arrange();

    LabAccess& m_controller;
    QMap<QString, Kept> m_kept; ///< By node name.
    QString m_lookedAt; ///< The name of the file last shown for any node, or flagsTab.
    QMap<QString, LineFolds> m_folds; ///< The folds of files not currently shown, by node name and path.
    lab::NodeView m_node;
    QMap<QString, lab::NodeKind> m_nodes; ///< All nodes of the lab, by name.
    Time m_startedAt = zeroTime;
    quint64 m_sent = 0; ///< Incremented when commands are sent, so that stale settings responses can be dropped.
    /// Delays validation until typing pauses.
    QTimer m_judgeSoon;
    QList<WrittenNode> m_asked; ///< The input of the latest lint run.
    LintedFiles m_linted;
    std::optional<Place> m_wanted; ///< The target of navigateTo(), until its node is shown.
    bool m_isLinting = false;
    std::vector<lab::LintFinding> m_said; ///< The latest lint findings, in the form that the guide uses.
    std::optional<std::vector<lab::LintFinding>> m_told; ///< Last emitted by draftFindingsChanged().
    /// True while the lab has steps and is not finished.
    bool m_isExercise = true;
    /// Whether lint findings say how to fix them. In a step with hints, only after the last hint.
    bool m_hasAdvice = false;
    std::vector<lab::LintWish> m_wishes; ///< The lint findings that the current step checks for.
    /// Students must find an exercise's mistakes themselves, so linting is off unless the step has a lint check.
    bool m_isQuiet = true;

    QBoxLayout* m_buttons = nullptr;
    TabStrip* m_files = nullptr;
    QLabel* m_difference = nullptr;
    QPushButton* m_undo = nullptr;
    QPushButton* m_given = nullptr;
    FileEditor* m_editor = nullptr;
    SeriesNames* m_series = nullptr; ///< Provides completions for rule expressions.
    WrapLabel* m_about = nullptr; ///< Replaces the editor for a node without files.
    FlagList* m_flags = nullptr;
    WrapLabel* m_state = nullptr;
    QPushButton* m_restart = nullptr;
    QPushButton* m_reload = nullptr;
};

} // namespace halab::app
