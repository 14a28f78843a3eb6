#pragma once

// "Why did two notifications come?": the sentence that explains it, the line of time that it is built on, and the
// source of each mark. From logs and snapshots of any Alertmanagers, or from the events of nodes that run here.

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

    /// Logs, snapshots, or folders with them; they are read beside the window's thread.
    void readFiles(const QStringList& paths);
    /// A dialog for them, or for more of them; filesChosen follows if there are some.
    void chooseFiles(bool more = false);
    /// Of nodes that run here; a copy.
    void readEvents(std::vector<Event> events);
    /// The story of a group at a receiver, and in it the notification that was received then (RFC 3339), if a time is
    /// given. Nothing changes where there is no such story.
    void showStoryOf(const QString& group, const QString& receiver, const QString& received = {});
    void focusFirst();
    /// What is shown, with its sources.
    QString text() const;

    bool isReading() const { return m_isReading; }
    const explain::Account& account() const { return m_account; }
    /// The story with the chosen explanation alone, and the moments that are drawn.
    const explain::Story& shown() const { return m_shown; }
    StoryLanes* lanes() const { return m_lanes; }
    MomentTable* moments() const { return m_moments; }

Q_SIGNALS:
    void filesChosen(); ///< and are read now
    void backWanted();
    void themeWanted();
    void eventWanted(halab::EventId event); ///< the lab is to show it
    /// A cluster in which it happens again, or does not; the alert has these labels.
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
    /// In the place of a story: what is being done, or why there is none.
    void say(const QString& text, bool isBusy);
    void fillGroups();
    void showStory();
    void showExplanation();
    void showMoments();
    void play(const QString& how); ///< "playBetter", or "playAgain"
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
    bool m_isReading = false, m_isLive = false; ///< live: of nodes that run here
    std::shared_ptr<char> m_alive = std::make_shared<char>(0); ///< gone with this page
    quint64 m_generation = 0; ///< of what is read: what was asked for before may come late

    QToolButton* m_back = nullptr;
    ElidedLabel* m_title = nullptr;
    QWidget* m_choice = nullptr;
    QBoxLayout* m_topRow = nullptr;
    QFrame* m_secondBar = nullptr; ///< for the choice, in a small window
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
    QLabel* m_about = nullptr; ///< "One group, two Alertmanagers"
    ElidedLabel* m_date = nullptr;
    QToolButton* m_observed = nullptr;
    QToolButton* m_concluded = nullptr;
    StoryLanes* m_lanes = nullptr;
    ElidedLabel* m_files = nullptr;
    QPushButton* m_addFile = nullptr;
    MomentTable* m_moments = nullptr;
    WrapLabel* m_line = nullptr; ///< of the log, as it stands there
    QBoxLayout* m_lower = nullptr;
    QList<CardWidget*> m_side; ///< advice; what it was not; what is not known; other problems
    ElidedLabel* m_counts = nullptr;
    ElidedLabel* m_promise = nullptr;
};

} // namespace halab::app
