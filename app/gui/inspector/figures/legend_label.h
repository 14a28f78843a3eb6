#pragma once

#include <QColor>
#include <QWidget>

namespace halab::app {

/// One entry of a chart legend: a swatch and its text.
class LegendLabel : public QWidget {
    Q_OBJECT

public:
    enum class Swatch { Line, DashedLine, Area, Square };

    explicit LegendLabel(QWidget* parent = nullptr);

    void show(Swatch swatch, const QColor& color, const QString& text);
    using QWidget::show;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int swatchWidth() const;

    Swatch m_swatch = Swatch::Line;
    QColor m_color;
    QString m_text;
};

} // namespace halab::app
