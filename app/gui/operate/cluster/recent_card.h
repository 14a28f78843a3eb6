#pragma once

#include "gui/operate/cluster/recent_clusters.h"

#include <QAbstractButton>

class QLabel;
class QToolButton;

namespace halab::app {

class ElidedLabel;

/// A card for a recently used cluster. Clicking it starts the cluster, and its menu removes it from the list.
class RecentCard : public QAbstractButton {
    Q_OBJECT

public:
    explicit RecentCard(const RecentCluster& cluster, QWidget* parent = nullptr);

    const RecentCluster& cluster() const { return m_cluster; }

Q_SIGNALS:
    void removeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    QLabel* makeChip(const QString& text, const char* colorName);
    void openMenu(const QPoint& globalPosition);
    void applyTheme();

    RecentCluster m_cluster;
    ElidedLabel* m_title = nullptr;
    QToolButton* m_menuButton = nullptr;
    QList<QLabel*> m_severityChips;
};

} // namespace halab::app
