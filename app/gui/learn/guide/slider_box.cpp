#include "gui/learn/guide/slider_box.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QSlider>
#include <QVBoxLayout>

namespace halab::app {

namespace {

WrapLabel* addPlainLabel(QBoxLayout& layout, const QString& text, const char* role, QWidget* parent)
{
    auto* label = makePlainLabel(text, role, parent);
    layout.addWidget(label, 1);
    return label;
}

} // namespace

SliderBox::SliderBox(const lab::SliderView& slider, QWidget* parent)
    : QWidget(parent)
    , m_view(slider)
    , m_valueLabel(new QLabel(this))
    , m_slider(new QSlider(Qt::Horizontal, this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addSpacing(12);
    addPlainLabel(*column, tr("TRY IT YOURSELF"), "section", this)->setFont(Theme::font(0.85, QFont::DemiBold));
    addPlainLabel(*column, sanitizeText(slider.title), "", this)->setFont(Theme::font(1.08, QFont::DemiBold));
    auto* row = new QHBoxLayout;
    addPlainLabel(*row, sanitizeLine(slider.setting), "muted", this);
    m_valueLabel->setFont(Theme::font(1.0, QFont::DemiBold));
    row->addWidget(m_valueLabel);
    column->addLayout(row);
    m_slider->setObjectName(QStringLiteral("slider"));
    m_slider->setRange(0, int(slider.values.size()) - 1);
    m_slider->setPageStep(1);
    m_slider->setValue(slider.initialIndex);
    m_slider->setFocusPolicy(Qt::StrongFocus);
    m_slider->installEventFilter(this);
    column->addWidget(m_slider);
    m_outcome = addPlainLabel(*column, {}, "muted", this);
    m_outcome->setObjectName(QStringLiteral("sliderOutcome"));
    connect(m_slider, &QSlider::valueChanged, this, [this](int value) {
        showValue();
        Q_EMIT valueChosen(value);
    });
    connect(m_slider, &QSlider::sliderPressed, this, [this] { Q_EMIT valueChosen(m_slider->value()); });
    showValue();
    showOutcome({});
}

void SliderBox::showValue()
{
    m_valueLabel->setText(sanitizeLine(m_view.values.at(std::size_t(m_slider->value()))));
    m_slider->setAccessibleName(QStringLiteral("%1 %2").arg(sanitizeLine(m_view.setting), m_valueLabel->text()));
}

void SliderBox::showOutcome(const QString& text)
{
    m_outcome->setText(text.isEmpty() ? tr("Each value is played in a simulation. Your lab stays as it is.") : text);
    m_slider->setAccessibleDescription(m_outcome->text());
}

/// Makes Enter and Space request a simulation with the slider's current value. Makes the mouse wheel scroll the guide
/// instead of moving the slider.
bool SliderBox::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Wheel) {
        event->ignore();
        return true;
    }
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Return && key != Qt::Key_Enter && key != Qt::Key_Space)
        return QWidget::eventFilter(watched, event);
    Q_EMIT valueChosen(m_slider->value());
    return true;
}

} // namespace halab::app
