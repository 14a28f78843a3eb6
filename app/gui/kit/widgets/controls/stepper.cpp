#include "gui/kit/widgets/controls/stepper.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/wheel_forwarding.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QToolButton>

namespace halab::app {

namespace {

// In multiples of the font size: 118 × 32 pixels with a 13-pixel font.
constexpr double stepperWidth = 118.0 / 13, stepperHeight = 32.0 / 13;
/// The width of the stepper's border in pixels. It is the same with and without focus.
constexpr int stepperFrameWidth = 2;

} // namespace

Stepper::Stepper(QWidget* parent)
    : QSpinBox(parent)
{
    forwardWheelToParent(this);
    setButtonSymbols(NoButtons);
    setAlignment(Qt::AlignCenter);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_decrementButton = makeStepButton(this, "less", tr("One less"), -1);
    m_incrementButton = makeStepButton(this, "more", tr("One more"), 1);
    connect(this, &QSpinBox::valueChanged, this, &Stepper::updateStepButtons);
    connect(&Theme::instance(), &Theme::changed, this, &Stepper::applyTheme);
    applyTheme();
}

QSize Stepper::sizeHint() const
{
    return {qRound(stepperWidth * Theme::letter()), qRound(stepperHeight * Theme::letter())};
}

/// Changes the value by `steps`. Unlike QSpinBox, leaves the number unselected, because users read it more often than
/// they retype it.
void Stepper::stepBy(int steps)
{
    QSpinBox::stepBy(steps);
    lineEdit()->deselect();
}

void Stepper::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Plus || event->key() == Qt::Key_Minus)
        return stepBy(event->key() == Qt::Key_Plus ? 1 : -1);
    // If the range only allows one digit, a typed digit replaces the value instead of being appended.
    constexpr int singleDigitMax = 9;
    if (maximum() <= singleDigitMax && !event->text().isEmpty() && event->text().front().isDigit())
        selectAll();
    QSpinBox::keyPressEvent(event);
}

void Stepper::resizeEvent(QResizeEvent* event)
{
    QSpinBox::resizeEvent(event);
    const int buttonWidth = width() * 3 / 10;
    m_decrementButton->setGeometry(
        stepperFrameWidth, stepperFrameWidth, buttonWidth - stepperFrameWidth, height() - 2 * stepperFrameWidth);
    m_incrementButton->setGeometry(
        width() - buttonWidth, stepperFrameWidth, buttonWidth - stepperFrameWidth, height() - 2 * stepperFrameWidth);
}

void Stepper::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_decrementButton->setIcon(symbolIcon(Symbol::Minus, colors.text));
    m_incrementButton->setIcon(symbolIcon(Symbol::Plus, colors.text));
    setFont(Theme::font(1.1, QFont::DemiBold));
    updateStepButtons();
    updateGeometry();
}

void Stepper::updateStepButtons()
{
    m_decrementButton->setEnabled(value() > minimum());
    m_incrementButton->setEnabled(value() < maximum());
}

} // namespace halab::app
