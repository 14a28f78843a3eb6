#pragma once

// The "Your own cluster" page, on which the user builds a cluster from node counts or opens one from files.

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

    /// Reloads the recent clusters, clears any error and focuses the Start button.
    void begin();
    /// Opens the cluster, lab or link that the files contain, or shows why that failed.
    void open(const QStringList& paths);
    void chooseFiles();
    void chooseFolder();
    /// Shows the name of what is being dragged over the page. An empty name ends the hint.
    void offer(const QString& what);

    BuildCard* build() const { return m_build; }
    OpenCard* opening() const { return m_open; }

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void startWanted(const halab::app::ClusterStart& start);
    void complained(const QString& why);
    void linkWanted(const QString& text); ///< the opened file contained a share link
    void labWanted(const QString& folder); ///< the opened path contained a lab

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
    QPushButton* m_all = nullptr; ///< reveals the older recent clusters
    QList<RecentCard*> m_recent;
    QString m_folder; ///< the initial folder of the file dialogs
    bool m_showsAll = false;
};

} // namespace halab::app
