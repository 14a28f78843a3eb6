#include "gui/kit/widgets/number_field.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/page_wheel.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QToolButton>

namespace halab::app {

namespace {

constexpr int frame = 2; ///< in pixels, with or without focus

} // namespace

NumberField::NumberField(QWidget* parent)
    : QDoubleSpinBox(parent)
{
    leaveWheelToPage(this);
    setDecimals(0);
    setButtonSymbols(NoButtons);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_less = makeButton("less", tr("One less"), -1);
    m_more = makeButton("more", tr("One more"), 1);
    connect(this, &QDoubleSpinBox::valueChanged, this, &NumberField::showLimits);
    connect(&Theme::instance(), &Theme::changed, this, &NumberField::applyTheme);
    applyTheme();
}

QToolButton* NumberField::makeButton(const char* name, const QString& text, int steps)
{
    auto* button = new QToolButton(this);
    button->setObjectName(QString::fromLatin1(name));
    button->setAccessibleName(text);
    button->setToolTip(text);
    button->setProperty("kind", "inside");
    button->setFocusPolicy(Qt::NoFocus); // the arrow keys do the same
    button->setCursor(Qt::ArrowCursor);
    button->setAutoRepeat(true);
    connect(button, &QToolButton::clicked, this, [this, steps] {
        setFocus(Qt::MouseFocusReason);
        stepBy(steps);
    });
    return button;
}

int NumberField::buttonWidth() const { return 2 * Theme::letter(); }

QSize NumberField::sizeHint() const
{
    constexpr int digitsUsual = 6, edges = 24;
    const int text = fontMetrics().horizontalAdvance(u'0') * digitsUsual;
    return {text + edges + 2 * buttonWidth(), std::max(QDoubleSpinBox::sizeHint().height(), buttonWidth() + 2 * frame)};
}

void NumberField::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QDoubleSpinBox::keyPressEvent(event);
    interpretText();
    Q_EMIT entered();
}

void NumberField::resizeEvent(QResizeEvent* event)
{
    QDoubleSpinBox::resizeEvent(event);
    const int wide = buttonWidth();
    m_more->setGeometry(width() - frame - wide, frame, wide, height() - 2 * frame);
    m_less->setGeometry(width() - frame - 2 * wide, frame, wide, height() - 2 * frame);
    lineEdit()->setTextMargins(0, 0, 2 * wide - frame, 0);
}

void NumberField::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_less->setIcon(symbolIcon(Symbol::Minus, colors.text));
    m_more->setIcon(symbolIcon(Symbol::Plus, colors.text));
    showLimits();
    updateGeometry();
}

void NumberField::showLimits()
{
    m_less->setEnabled(value() > minimum());
    m_more->setEnabled(value() < maximum());
}

} // namespace halab::app
