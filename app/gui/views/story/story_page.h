#pragma once

// The page that answers "Why did two notifications come?" with an explanation, the timeline it is based on, and the
// source of each mark. It analyzes the logs and snapshots of external Alertmanagers, or the events of the lab's own
// nodes.

#include "convert/cluster.h"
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
    /// Opens a file dialog and reads the chosen files. If `append` is true, the current files are kept too. Emits
    /// filesChosen() unless the user cancels.
    void chooseFiles(bool append = false);
    /// Analyzes the trace events of a lab that started at `labStart`. The page then shows lab time.
    void readEvents(const std::vector<Event>& events, Time labStart);
    /// Removes the top bar and the status bar, so that the page fits into the pane of a run.
    void embedInPane();
    /// Shows the notification history of the alert group `group` at `receiver`. If `received` (RFC 3339) is given, also
    /// selects the notification received at that time. Does nothing if there is no such history.
    void showStoryOf(const QString& group, const QString& receiver, const QString& received = {});
    /// Focuses the notification diagram. If no diagram is shown, focuses the button for choosing files.
    void focusFirst();
    /// Returns the displayed explanation of an alert group's notifications, and its sources, as plain text.
    QString text() const;

    bool isReading() const { return m_isReading; }
    const explain::DiagnosisReport& report() const { return m_report; }
    /// Returns the displayed part of the selected notification history: one explanation and its timeline events.
    const explain::NotificationStory& shownStory() const { return m_shownStory; }
    StoryLanes* lanes() const { return m_lanes; }
    MomentTable* momentTable() const { return m_momentTable; }

Q_SIGNALS:
    void filesRead(const QStringList& paths); ///< Emitted when the page shows the report of these files.
    void filesChosen(); ///< Emitted once reading of the chosen files has started.
    void backRequested();
    /// Emitted when the height changes that the page needs to show the answer and the whole diagram.
    void diagramBottomChanged(int pixels);
    void themeToggleRequested();
    void eventRequested(halab::EventId event); ///< Asks the lab to show `event`.
    /// Asks to open a lab cluster that reproduces the explained duplicate notification. `message` holds the cluster's
    /// settings, with either the original or an improved peer timeout. `labels` are the alert's labels.
    void replayRequested(
        const halab::convert::NotificationReplaySpec& message, const std::map<std::string, std::string>& labels);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QFrame* makeTopBar();
    QWidget* makeSelectors();
    QFrame* makeAnswerCard(QWidget* parent);
    QFrame* makeTimelineCard(QWidget* parent);
    QFrame* makeTableCard(QWidget* parent);
    QWidget* makeSideCards(QWidget* parent);
    QFrame* makeStatusBar();
    QWidget* makePlaceholder();

    void setReport(explain::DiagnosisReport report);
    void showReadError(const QString& error);
    QString logCaveatsText() const;
    /// Shows a progress or error message instead of the log analysis.
    void showPlaceholder(const QString& text, bool isBusy);
    void fillGroups();
    void showStory();
    void showExplanation();
    void showMoments();
    /// Emits replayRequested() for the selected explanation, if it can be reproduced. `actionId` is "playBetter" for a
    /// sufficient peer timeout, or "playAgain" for the original timeout.
    void requestReplay(const QString& actionId);
    void showMoment(int moment);
    QString readLogLine(const explain::HistoryEventSource& source) const;
    void openMomentInLab(int moment);
    void applyKindFilter();
    bool isFromLab() const { return !isZero(m_labStart); }
    void updateLayout();
    void applyTheme();
    const explain::NotificationStory* selectedStory() const;

    explain::DiagnosisReport m_report;
    explain::NotificationStory m_shownStory;
    QStringList m_paths;
    bool m_isReading = false, m_isEmbedded = false;
    int m_diagramBottom = 0;
    Time m_labStart = zeroTime; ///< zeroTime while the page explains log files.
    /// Lets worker callbacks detect that this page has been destroyed.
    std::shared_ptr<char> m_lifetimeToken = std::make_shared<char>(0);
    quint64 m_generation = 0; ///< Incremented for each read, so that late results of earlier reads are ignored.

    QToolButton* m_backButton = nullptr;
    ElidedLabel* m_title = nullptr;
    QWidget* m_selectors = nullptr;
    QBoxLayout* m_topRow = nullptr;
    /// A second toolbar row. The group and notification selectors move into it when the window is narrow.
    QFrame* m_secondBar = nullptr;
    QComboBox* m_groupSelector = nullptr;
    QComboBox* m_notificationSelector = nullptr;
    QPushButton* m_copyButton = nullptr;
    QToolButton* m_themeButton = nullptr;
    QStackedWidget* m_stack = nullptr;
    QScrollArea* m_scroll = nullptr;
    QWidget* m_placeholder = nullptr;
    QWidget* m_spinner = nullptr;
    WrapLabel* m_placeholderText = nullptr;
    QPushButton* m_chooseFilesButton = nullptr;
    WrapLabel* m_answer = nullptr;
    WrapLabel* m_reasonLabel = nullptr;
    /// Says what the displayed explanation covers, such as "One group, two Alertmanagers".
    QLabel* m_scopeLabel = nullptr;
    ElidedLabel* m_date = nullptr;
    QToolButton* m_observedToggle = nullptr;
    QToolButton* m_concludedToggle = nullptr;
    StoryLanes* m_lanes = nullptr;
    ElidedLabel* m_fileNamesLabel = nullptr;
    QPushButton* m_addFile = nullptr;
    MomentTable* m_momentTable = nullptr;
    WrapLabel* m_logLineLabel = nullptr; ///< Shows the original log line of the selected timeline event.
    QBoxLayout* m_lowerLayout = nullptr;
    /// The cards that accompany the explanation. In order, they show the advice, the ruled-out causes, what is unknown,
    /// and other problems.
    QList<CardWidget*> m_sideCards;
    ElidedLabel* m_momentCountsLabel = nullptr;
    ElidedLabel* m_statusNoteLabel = nullptr;
};

} // namespace halab::app
