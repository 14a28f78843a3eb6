#pragma once

#include <QColor>
#include <QWidget>

namespace halab::app {

/// One entry of a chart legend: a swatch and its text.
class KeyLabel : public QWidget {
    Q_OBJECT

public:
    enum class Sign { Line, Dashes, Area, Block };

    explicit KeyLabel(QWidget* parent = nullptr);

    void show(Sign sign, const QColor& color, const QString& text);
    using QWidget::show;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int signWidth() const;

    Sign m_sign = Sign::Line;
    QColor m_color;
    QString m_text;
};

} // namespace halab::app
