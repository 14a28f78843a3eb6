#pragma once

// The page that answers "Why did two notifications come?" with an explanation, the timeline it is based on, and the
// source of each mark. It analyzes the logs and snapshots of external Alertmanagers, or the events of the lab's own
// nodes.

#include "analysis/cluster/cluster.h"
#include "explain/story.h"
#include "host/trace.h"

#include <QList>
#include <QStringList>
#include <QWidget>

#include <map>
#include <memory>
#include <string>
#include <vector>

class QBoxLayout;
class QComboBox;
class QFrame;
class QLabel;
class QPushButton;
class QScrollArea;
class QStackedWidget;
class QToolButton;

namespace halab::app {

class CardWidget;
class ElidedLabel;
class MomentTable;
class StoryLanes;
class WrapLabel;

class StoryPage : public QWidget {
    Q_OBJECT

public:
    explicit StoryPage(QWidget* parent = nullptr);

    /// Reads and analyzes logs, snapshots or folders that contain them, on a worker thread.
    void readFiles(const QStringList& paths);
    /// Opens a file dialog and reads the selection; with `append`, in addition to the current files. Emits
    /// filesChosen() unless cancelled.
    void chooseFiles(bool more = false);
    /// Analyzes the trace events of the lab's own nodes.
    void readEvents(std::vector<Event> events);
    /// Selects the story of `group` at `receiver`. If `received` (RFC 3339) is given, also selects the notification
    /// received at that time. Does nothing if there is no such story.
    void showStoryOf(const QString& group, const QString& receiver, const QString& received = {});
    /// Focuses the diagram, or the file button if there is no story.
    void focusFirst();
    /// Returns the displayed story and its sources as plain text.
    QString text() const;

    bool isReading() const { return m_isReading; }
    const explain::Account& account() const { return m_account; }
    /// Returns the story reduced to the selected explanation and the moments that are drawn.
    const explain::Story& shown() const { return m_shown; }
    StoryLanes* lanes() const { return m_lanes; }
    MomentTable* moments() const { return m_moments; }

Q_SIGNALS:
    void filesChosen(); ///< Emitted once reading of the chosen files has started.
    void backWanted();
    void themeWanted();
    void eventWanted(halab::EventId event); ///< Asks the lab to show `event`.
    /// Requests a cluster that replays the incident with the original or an improved peer wait. `labels` are the
    /// alert's labels.
    void playWanted(const halab::deploy::PlayedMessage& message, const std::map<std::string, std::string>& labels);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeTopBar();
    QWidget* makeChoice();
    QFrame* makeAnswer(QWidget* parent);
    QFrame* makeTimeCard(QWidget* parent);
    QFrame* makeTableCard(QWidget* parent);
    QWidget* makeSideCards(QWidget* parent);
    QFrame* makeStatusBar();
    QWidget* makeNote();

    void take(explain::Account account);
    void refuse(const QString& error);
    QString clocksTold() const;
    /// Shows a progress or error message instead of a story.
    void say(const QString& text, bool isBusy);
    void fillGroups();
    void showStory();
    void showExplanation();
    void showMoments();
    void play(const QString& how); ///< `actionId` is "playBetter" (improved peer wait) or "playAgain" (unchanged).
    void showMoment(int moment);
    QString lineOf(const explain::Source& source) const;
    void openMoment(int moment);
    void showKinds();
    void arrange();
    void applyTheme();
    const explain::Story* story() const;

    explain::Account m_account;
    explain::Story m_shown;
    QStringList m_paths;
    bool m_isReading = false, m_isLive = false;
    /// Lets worker callbacks detect that this page has been destroyed.
    std::shared_ptr<char> m_alive = std::make_shared<char>(0);
    quint64 m_generation = 0; ///< Incremented for each read, so that late results of earlier reads are ignored.

    QToolButton* m_back = nullptr;
    ElidedLabel* m_title = nullptr;
    QWidget* m_choice = nullptr;
    QBoxLayout* m_topRow = nullptr;
    QFrame* m_secondBar = nullptr; ///< Holds m_selectors in a narrow window.
    QComboBox* m_groups = nullptr;
    QComboBox* m_messages = nullptr;
    QPushButton* m_copy = nullptr;
    QToolButton* m_theme = nullptr;
    QStackedWidget* m_stack = nullptr;
    QScrollArea* m_scroll = nullptr;
    QWidget* m_note = nullptr;
    QWidget* m_spinner = nullptr;
    WrapLabel* m_noteText = nullptr;
    QPushButton* m_noteFiles = nullptr;
    WrapLabel* m_answer = nullptr;
    WrapLabel* m_because = nullptr;
    QLabel* m_about = nullptr; ///< For example, "One group, two Alertmanagers".
    ElidedLabel* m_date = nullptr;
    QToolButton* m_observed = nullptr;
    QToolButton* m_concluded = nullptr;
    StoryLanes* m_lanes = nullptr;
    ElidedLabel* m_files = nullptr;
    QPushButton* m_addFile = nullptr;
    MomentTable* m_moments = nullptr;
    WrapLabel* m_line = nullptr; ///< Shows the original log line of the selected moment.
    QBoxLayout* m_lower = nullptr;
    QList<CardWidget*> m_side; ///< In order: advice, ruled-out causes, unknowns, other problems.
    ElidedLabel* m_counts = nullptr;
    /// States that the lab is paused, or that files are only read and never sent anywhere.
    ElidedLabel* m_promise = nullptr;
};

} // namespace halab::app
