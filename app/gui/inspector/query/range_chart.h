#pragma once

// Lines of a range query over the lab's time, or areas one upon the other, drawn in the window's look. The mouse or the arrow keys
// read values off; dragging chooses a shorter range.

#include "base/time.h"
#include "gui/inspector/query/lab_chart.h"
#include "gui/inspector/query/query_answer.h"

#include <optional>
#include <utility>

namespace halab::app {

class RangeChart : public LabChart {
    Q_OBJECT

public:
    /// More cannot be told apart; the page says how many there are.
    static constexpr int seriesMax = 50;

    explicit RangeChart(QWidget* parent = nullptr);

    /// `colors` has one colour for each series, or is empty for the default colours.
    void show(const QueryAnswerPtr& answer, Time labStart, const QList<QColor>& colors = {});
    const QueryAnswerPtr& answer() const { return m_answer; }
    int seriesCount() const; ///< of the drawn ones
    bool hasHiddenSeries() const { return m_shown.contains(false); }
    /// Makes this the chart of a lesson: its axis includes zero, and a line that another one covers is wider and paler.
    void setLessonStyle() { m_hasLessonStyle = true; }
    /// Also draws `earlier`, dashed and grey, unless it is nullptr.
    void setEarlierAnswer(const QueryAnswerPtr& earlier);
    const QueryAnswerPtr& earlierAnswer() const { return m_earlier; }
    /// Returns the lowest and the highest value drawn. Without values, the first is greater than the second.
    std::pair<double, double> valueRange() const;
    /// Makes the value axis include `values`, so that several charts can have the same one.
    void setSharedValues(const QList<double>& values);
    void setStacked(bool stacked);
    void setSeriesShown(int series, bool shown);
    bool isSeriesShown(int series) const { return series >= 0 && series < m_shown.size() && m_shown[series]; }

    /// The line of a series; colours begin again dashed, then dotted.
    QPen penOf(int series, qreal width) const;

    /// What is being read off; the time is that of the nearest point.
    struct Reading {
        int series = -1; ///< the nearest one
        double time = 0;
        bool operator==(const Reading&) const = default;
    };
    const std::optional<Reading>& reading() const { return m_reading; }
    /// The value of a series at the time that is read off; nothing where it has no sample there.
    std::optional<double> valueAt(int series, double time) const;
    /// Returns true if `series` has about the value of `point` at its time.
    bool passesThrough(int series, const QPointF& point) const;
    /// Where a moment and a value are drawn.
    QPointF positionOf(double time, double value);

Q_SIGNALS:
    void readingChanged();
    void rangeWanted(double start, double end); ///< seconds since 1970

protected:
    void draw(ChartContents& chart) override;
    void paintOver(QPainter& painter) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void setRanges(ChartContents& chart) const;
    void setTicks(ChartContents& chart) const;
    void drawLines(ChartContents& chart) const;
    QList<QList<QPointF>> earlierPieces() const;
    int countCoveringLines(int series) const;
    void drawStack(ChartContents& chart) const;
    void paintReading(QPainter& painter);
    double timeAt(double x);
    void readAt(const QPointF& position);
    void setReading(const std::optional<Reading>& reading);
    void moveReading(int steps);
    void changeSeries(int by);
    qsizetype gridSize() const;
    double gridTime(qsizetype index) const;
    std::vector<double> stackedUpon(const std::vector<double>& below, int series) const;
    double drawnValue(int series, double time, double value) const;

    QueryAnswerPtr m_answer, m_earlier;
    QList<double> m_sharedValues;
    bool m_hasLessonStyle = false;
    Time m_labStart{};
    QList<bool> m_shown;
    QList<QColor> m_colors;
    bool m_stacked = false;
    std::optional<Reading> m_reading;
    std::optional<QPointF> m_dragFrom;
    QPointF m_mouse;
};

} // namespace halab::app
