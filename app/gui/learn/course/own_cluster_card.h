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
    void buildRequested();
    void openRequested();
    void watchRequested(); ///< Emitted when the user asks to watch a cluster that is already running.

private:
    void applyTheme();

    QLabel* m_title = nullptr;
    QPushButton* m_buildButton = nullptr;
    QPushButton* m_openButton = nullptr;
};

} // namespace halab::app
