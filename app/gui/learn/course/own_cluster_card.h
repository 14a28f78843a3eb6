#pragma once

#include <QFrame>

class QLabel;
class QPushButton;

namespace halab::app {

/// Beside the next exercise: the way to a cluster of one's own.
class OwnClusterCard : public QFrame {
    Q_OBJECT

public:
    explicit OwnClusterCard(QWidget* parent = nullptr);

Q_SIGNALS:
    void buildWanted();
    void openWanted();
    void runningWanted(); ///< to watch one that runs somewhere

private:
    void dress();

    QLabel* m_title = nullptr;
    QPushButton* m_build = nullptr;
    QPushButton* m_open = nullptr;
};

} // namespace halab::app
