#include "gui/kit/widgets/controls/number_field.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/wheel_forwarding.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QToolButton>

namespace halab::app {

namespace {

/// The width of the number field's border in pixels. It is the same with and without focus.
constexpr int numberFieldFrameWidth = 2;

} // namespace

NumberField::NumberField(QWidget* parent)
    : QDoubleSpinBox(parent)
{
    forwardWheelToParent(this);
    setDecimals(0);
    setButtonSymbols(NoButtons);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_decrementButton = makeStepButton(this, "less", tr("One less"), -1);
    m_incrementButton = makeStepButton(this, "more", tr("One more"), 1);
    connect(this, &QDoubleSpinBox::valueChanged, this, &NumberField::updateStepButtons);
    connect(&Theme::instance(), &Theme::changed, this, &NumberField::applyTheme);
    applyTheme();
}

int NumberField::buttonWidth() const { return 2 * Theme::letter(); }

QSize NumberField::sizeHint() const
{
    constexpr int typicalDigits = 6, padding = 24;
    const int textWidth = fontMetrics().horizontalAdvance(u'0') * typicalDigits;
    return {textWidth + padding + 2 * buttonWidth(),
        std::max(QDoubleSpinBox::sizeHint().height(), buttonWidth() + 2 * numberFieldFrameWidth)};
}

void NumberField::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QDoubleSpinBox::keyPressEvent(event);
    interpretText();
    Q_EMIT submitted();
}

void NumberField::resizeEvent(QResizeEvent* event)
{
    QDoubleSpinBox::resizeEvent(event);
    const int stepWidth = buttonWidth();
    m_incrementButton->setGeometry(width() - numberFieldFrameWidth - stepWidth, numberFieldFrameWidth, stepWidth,
        height() - 2 * numberFieldFrameWidth);
    m_decrementButton->setGeometry(width() - numberFieldFrameWidth - 2 * stepWidth, numberFieldFrameWidth, stepWidth,
        height() - 2 * numberFieldFrameWidth);
    lineEdit()->setTextMargins(0, 0, 2 * stepWidth - numberFieldFrameWidth, 0);
}

void NumberField::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_decrementButton->setIcon(symbolIcon(Symbol::Minus, colors.text));
    m_incrementButton->setIcon(symbolIcon(Symbol::Plus, colors.text));
    updateStepButtons();
    updateGeometry();
}

void NumberField::updateStepButtons()
{
    m_decrementButton->setEnabled(value() > minimum());
    m_incrementButton->setEnabled(value() < maximum());
}

} // namespace halab::app
