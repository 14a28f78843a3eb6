#include "gui/learn/course/action_card.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

ActionCard::ActionCard(QWidget* parent)
    : QFrame(parent)
    , m_title(new WrapLabel(this))
    , m_description(new WrapLabel(this))
    , m_buttons(new QWidget(this))
{
    setProperty("card", "true");
    m_description->setObjectName(QStringLiteral("description"));
    m_description->setProperty("role", "muted");
    new FlowLayout(m_buttons, 6, 4);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(18, 14, 14, 14);
    column->setSpacing(4);
    column->addWidget(m_title);
    column->addWidget(m_description);
    column->addSpacing(4);
    column->addStretch(1);
    column->addWidget(m_buttons);
    const auto applyTheme = [this] { m_title->setFont(Theme::font(1.1, QFont::DemiBold)); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void ActionCard::setTexts(const QString& title, const QString& description)
{
    m_title->setText(title);
    m_description->setText(description);
}

void ActionCard::setDescriptionVisible(bool isVisible) { m_description->setVisible(isVisible); }

QPushButton* ActionCard::addButton(const char* name, const QString& text)
{
    auto* button = new QPushButton(sanitizeLabel(text), m_buttons);
    button->setObjectName(QLatin1String(name));
    m_buttons->layout()->addWidget(button);
    return button;
}

QPushButton* ActionCard::addMenuButton(const char* name, const QString& text, QMenu* menu)
{
    auto* button = addButton(name, text);
    connect(button, &QPushButton::clicked, menu,
        [button, menu] { menu->popup(button->mapToGlobal(button->rect().bottomLeft())); });
    return button;
}

} // namespace halab::app
