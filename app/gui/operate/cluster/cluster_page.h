#pragma once

// Where a cluster of one's own begins: built from numbers, or opened from files.

#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/recent_clusters.h"

#include <QWidget>

class QBoxLayout;
class QFrame;
class QGridLayout;
class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;

namespace halab::app {

class BuildCard;
class OpenCard;
class RecentCard;

class ClusterPage : public QWidget {
    Q_OBJECT

public:
    explicit ClusterPage(QWidget* parent = nullptr);

    /// Reads the list of recent clusters again, and puts the keyboard on Start.
    void begin();
    /// Starts what the files describe; if they describe nothing, the page says why.
    void open(const QStringList& paths);
    void chooseFiles();
    void chooseFolder();
    /// What would be opened if it was dropped now; empty: nothing is dragged.
    void offer(const QString& what);

    BuildCard* build() const { return m_build; }
    OpenCard* opening() const { return m_open; }

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void startWanted(const halab::app::ClusterStart& start);
    void complained(const QString& why); ///< nothing could be started
    void linkWanted(const QString& text); ///< of a file that holds one
    void labWanted(const QString& folder); ///< the path was a lab's

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QFrame* makeTopBar();
    QFrame* makeStatusBar();
    QWidget* makeRecent(QWidget* parent);
    void showRecent();
    void startAgain(const RecentCluster& cluster);
    void forget(const RecentCluster& cluster);
    void start(const ClusterStart& start, const QStringList& paths);
    void dress();
    void arrange();

    QToolButton* m_back = nullptr;
    QToolButton* m_theme = nullptr;
    QScrollArea* m_scroll = nullptr;
    QBoxLayout* m_cards = nullptr;
    BuildCard* m_build = nullptr;
    OpenCard* m_open = nullptr;
    QWidget* m_recentBox = nullptr;
    QLabel* m_recentTitle = nullptr;
    QGridLayout* m_recentGrid = nullptr;
    QPushButton* m_all = nullptr; ///< the older ones, too
    QList<RecentCard*> m_recent;
    QString m_folder; ///< where files were chosen last
    bool m_showsAll = false;
};

} // namespace halab::app
