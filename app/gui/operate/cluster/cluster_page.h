#pragma once

// The "Your own cluster" page, on which the user builds a cluster from node counts or opens one from files.

#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/recent_clusters.h"

#include <QPointer>
#include <QWidget>

#include <functional>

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
    void reset();
    /// Opens the cluster, lab or link that the files contain, or shows why that failed. The files of a
    /// deployment are read in the background, and the user can cancel that. `then` is called once a start has been
    /// requested.
    void open(
        const QStringList& paths, const std::function<void()>& then = [] {});
    void chooseFiles();
    void chooseFolder();
    /// Shows the name of what is being dragged over the page. An empty name ends the hint.
    void showDropHint(const QString& name);

    BuildCard* buildCard() const { return m_buildCard; }
    OpenCard* openCard() const { return m_openCard; }

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    void startRequested(const halab::app::ClusterStart& start);
    void openFailed(const QString& message);
    /// Asks to open the share link `text`, which was found in a file that the user opened.
    void openLinkRequested(const QString& text);
    /// Asks to open the lab in `folder`. Emitted when a path that the user opened turns out to contain a lab.
    void openLabRequested(const QString& folder);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QFrame* makeTopBar();
    QFrame* makeStatusBar();
    QWidget* makeRecentSection(QWidget* parent);
    void showRecent();
    void startRecent(const RecentCluster& cluster);
    void removeRecent(const RecentCluster& cluster);
    void readInBackground(const QStringList& paths, const std::function<void()>& then);
    void showOpenError(const QStringList& paths, const Error& error);
    void start(const ClusterStart& start, const QStringList& paths);
    void applyTheme();
    void updateLayout();

    QToolButton* m_backButton = nullptr;
    QToolButton* m_themeButton = nullptr;
    QScrollArea* m_scroll = nullptr;
    QBoxLayout* m_cardsLayout = nullptr;
    BuildCard* m_buildCard = nullptr;
    OpenCard* m_openCard = nullptr;
    QWidget* m_recentBox = nullptr;
    QLabel* m_recentTitle = nullptr;
    QGridLayout* m_recentGrid = nullptr;
    QPushButton* m_showAllButton = nullptr; ///< reveals the older recent clusters
    QList<RecentCard*> m_recentCards;
    QPointer<QWidget> m_openProgress; ///< Exists while files are being read.
    QString m_lastFolder; ///< the initial folder of the file dialogs
    bool m_showsAllRecent = false;
};

} // namespace halab::app
