#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

#include <optional>
#include <vector>

namespace halab::app {

/// A stacked bar that splits a measured duration into its parts, with a marker at the student's prediction.
class DurationBreakdownBar : public QWidget {
    Q_OBJECT

public:
    explicit DurationBreakdownBar(QWidget* parent = nullptr);
    void setParts(const std::vector<lab::LatencyPart>& parts, std::optional<double> predictedSeconds);

    QSize sizeHint() const override { return {200, minimumSizeHint().height()}; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted when a segment of the bar is clicked. `event` is the ID of the event that ended that segment.
    void showEventRequested(quint64 event);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool event(QEvent* event) override;

private:
    QRectF partRect(std::size_t index) const;
    /// Returns the index of the bar segment at `position`, or -1 if there is none.
    int partAt(const QPoint& position) const;
    double pixelsPerSecond() const;
    QString partText(std::size_t index) const;
    bool labelFits(std::size_t index) const;
    QString overflowLabels() const; ///< labels that don't fit in the bar, drawn below it
    int lineHeight() const;

    std::vector<lab::LatencyPart> m_parts;
    std::optional<double> m_predictedSeconds;
};

} // namespace halab::app
