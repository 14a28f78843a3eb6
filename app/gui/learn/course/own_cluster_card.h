#pragma once

#include <QFrame>

class QLabel;
class QPushButton;

namespace halab::app {

/// A start page card with buttons to build, open or watch the user's own cluster.
class OwnClusterCard : public QFrame {
    Q_OBJECT

public:
    explicit OwnClusterCard(QWidget* parent = nullptr);

Q_SIGNALS:
    void buildWanted();
    void openWanted();
    void runningWanted(); ///< to watch a cluster that is already running

private:
    void dress();

    QLabel* m_title = nullptr;
    QPushButton* m_build = nullptr;
    QPushButton* m_open = nullptr;
};

} // namespace halab::app
