#pragma once

#include "exercise/guide_view.h"
#include "exercise/lab_command.h"

#include <QFrame>
#include <QWidget>

class QFrame;
class QLabel;
class QVBoxLayout;

namespace halab::app {

class ScoreBar;
class WrapLabel;

/// What stands above the steps: what the lab waits for, and what keeps it from going on, with a button that cures it.
class Notices : public QWidget {
    Q_OBJECT

public:
    explicit Notices(QWidget* parent = nullptr);
    void show(const lab::GuideView& guide);
    void showStarting();
    void showNothing();
    void showProblem(const QString& text); ///< instead of all else

Q_SIGNALS:
    void obstacleAppeared(); ///< it says something new
    void cureWanted(const halab::lab::LabCommand& command);

private:
    QFrame* makeWaiting();
    static QString cureText(const lab::Obstacle& obstacle);
    void showObstacles(const lab::GuideView& guide);

    QFrame* m_waiting = nullptr;
    QLabel* m_waitingTitle = nullptr;
    WrapLabel* m_waitingText = nullptr;
    QFrame* m_problem = nullptr;
    WrapLabel* m_problemText = nullptr;
    QVBoxLayout* m_cures = nullptr;
    QString m_shownCures; ///< for which there are buttons
};

/// After the last step: the windows that are still open, in which one thing more would be one too many.
class LastWindow : public QFrame {
    Q_OBJECT

public:
    explicit LastWindow(QWidget* parent = nullptr);
    void show(const lab::GuideView& guide);

private:
    WrapLabel* m_text = nullptr;
    ScoreBar* m_bar = nullptr;
};

} // namespace halab::app
