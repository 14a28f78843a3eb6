#pragma once

// The line of the run's time with its handle: steps above it, marks of what mattered below.
//
// Mouse: a press or a drag goes there, and snaps to a mark that is near. Keys: left and right go from mark to mark,
// with Ctrl by a tenth of a second, Page keys from step to step, Home to the beginning, End to now.

#include "gui/session/run_mark.h"

#include <QMap>
#include <QWidget>

#include <vector>

class QTimer;

namespace halab::app {

class Playhead;

class TimeBar : public QWidget {
    Q_OBJECT

public:
    explicit TimeBar(Playhead& playhead, QWidget* parent = nullptr);

    void add(const RunMark& mark);
    void clear();
    /// Titles of steps by their ids, "2 Cut the link".
    void setSteps(const QMap<QString, QString>& titles);
    /// What another view shows of the time; nothing where both are the same.
    void setWindow(Time from, Time to);

    /// To the next mark (`by` 1) or the one before (−1); behind the last one it is live.
    void step(int by, bool onlySteps = false);

    qreal xOf(Time at) const;
    Time timeAt(qreal x) const;
    /// "00:33.3, alertmanager-2 …": the moment, and what happened then.
    QString momentText() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

    /// Marks that lie on top of each other: one is drawn, with their number.
    struct Crowd {
        const RunMark* shown;
        qreal x;
        int count;
    };
    std::vector<Crowd> crowds() const;

    /// Bounded: the oldest go first.
    static constexpr std::size_t marksMax = 5000;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void dragTo(qreal x);
    void paintSteps(QPainter& painter) const;
    qreal lineY() const;

    Playhead& m_playhead;
    std::vector<RunMark> m_marks; ///< in order of time
    QMap<QString, QString> m_steps;
    Time m_windowFrom = zeroTime, m_windowTo = zeroTime;
    QTimer* m_announce;
};

} // namespace halab::app
