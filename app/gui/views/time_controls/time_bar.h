#pragma once

// The slider that moves the playhead through a run, with the steps above it and marks for important events below.
//
// Mouse: pressing or dragging seeks, and snaps to a nearby mark. Keyboard: Left and Right move between marks, or by 0.1
// s with Ctrl. Page Up and Page Down move between steps, Home to the start, and End to the present.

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

    void addMark(const RunMark& mark);
    void clear();
    /// Sets the step titles, such as "2 Cut the link", keyed by step ID.
    void setStepTitles(const QMap<QString, QString>& titles);
    /// Highlights the time range that another view displays. Equal times remove the highlight.
    void setHighlightedRange(Time from, Time to);

    /// Moves the playhead to the next (`direction` 1) or previous (-1) event marker. With `onlySteps`, only the markers
    /// of exercise steps count. Moving past the last marker switches to the live view.
    void goToAdjacentMark(int direction, bool onlySteps = false);

    qreal xOf(Time at) const;
    Time timeAt(qreal x) const;
    /// Returns the playhead's time and the event there, such as "00:33.3, alertmanager-2 …".
    QString momentText() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

    /// A group of event markers that overlap on the timeline. Only one marker is drawn, together with the size of the
    /// group.
    struct MarkGroup {
        const RunMark* representative;
        qreal x;
        int count;
    };
    std::vector<MarkGroup> markGroups() const;

    /// Maximum number of event markers on the time bar. The oldest are dropped when it is reached.
    static constexpr std::size_t marksMax = 5000;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void dragTo(qreal x);
    void paintSteps(QPainter& painter) const;
    qreal lineY() const;

    Playhead& m_playhead;
    std::vector<RunMark> m_marks; ///< The event markers on the timeline, sorted by time.
    QMap<QString, QString> m_stepTitles;
    Time m_highlightFrom = zeroTime, m_highlightTo = zeroTime;
    QTimer* m_announceTimer;
};

} // namespace halab::app
