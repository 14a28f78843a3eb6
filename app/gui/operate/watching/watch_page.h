#pragma once

// A running cluster in the window: the panes of a lab, fed by what its servers say. Nothing can be done to it.

#include "gui/operate/watching/watch_link.h"
#include "running/watch.h"

#include <QStringList>
#include <QWidget>

class QLabel;

namespace halab::app {

class RunHead;
class RunPanes;
class WatchSummary;

class WatchPage : public QWidget {
    Q_OBJECT

public:
    explicit WatchPage(QWidget* parent = nullptr);
    ~WatchPage() override;

    void open(const running::WatchOptions& options);
    void leave(); ///< nobody is asked any more
    void addLog(const QString& path);
    void chooseLog();
    void askForDrill(); ///< answered by drillWanted, once the servers are copied
    RunPanes* panes() const { return m_panes; }
    WatchLink& link() { return m_link; }
    WatchSummary* summary() const { return m_summary; }

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void storyWanted(const QStringList& logs); ///< of these
    void drillWanted(const QString& title, const halab::deploy::Subject& subject);
    void twinMade(const QString& folder); ///< a lab in which a failure can be rehearsed

private:
    void fillHead();
    void show(const lab::SnapshotPtr& snapshot);
    void add(const lab::EventBatch& events);
    void showClock();
    void applyTheme();

    WatchLink m_link;
    RunHead* m_head;
    WatchSummary* m_summary;
    RunPanes* m_panes;
    QLabel* m_badge = nullptr;
    QStringList m_logs;
    bool m_isShown = false; ///< there was a first snapshot
};

} // namespace halab::app
