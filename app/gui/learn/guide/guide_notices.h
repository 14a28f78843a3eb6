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

/// The status area above the guide's steps. It shows what the lab is waiting for, and any obstacles with buttons to
/// repair them.
class GuideNotices : public QWidget {
    Q_OBJECT

public:
    explicit GuideNotices(QWidget* parent = nullptr);
    void show(const lab::GuideView& guide);
    /// While the guide shows a finished step, the preparation of the current one gets no notice.
    void setShowsCurrentStep(bool on) { m_showsCurrentStep = on; }
    void showStarting();
    void clear();
    void showProblem(const QString& text); ///< Shows `text` as a problem notice and removes all other notices.

Q_SIGNALS:
    /// Emitted when the guide shows a new warning, or a new problem that blocks the student's progress.
    void obstacleAppeared();
    void repairRequested(const halab::lab::LabCommand& command);

private:
    QFrame* makeWaitingCard();
    static QString repairButtonText(const lab::Obstacle& obstacle);
    void showObstacles(const lab::GuideView& guide);

    QFrame* m_waitingCard = nullptr;
    QLabel* m_waitingTitle = nullptr;
    WrapLabel* m_waitingText = nullptr;
    QFrame* m_problemCard = nullptr;
    WrapLabel* m_problemText = nullptr;
    QVBoxLayout* m_repairButtons = nullptr;
    /// Identifies the set of repair buttons on screen. The buttons are rebuilt only if this key changes.
    QString m_repairButtonsKey;
    bool m_showsCurrentStep = true;
};

/// A card that counts down the time until the last check ends. It is shown when all steps are done but some checks
/// still observe the cluster. Such a check can still fail, for example on one extra notification.
class FinalCountdownCard : public QFrame {
    Q_OBJECT

public:
    explicit FinalCountdownCard(QWidget* parent = nullptr);
    void show(const lab::GuideView& guide);

private:
    WrapLabel* m_text = nullptr;
    ScoreBar* m_bar = nullptr;
};

} // namespace halab::app
