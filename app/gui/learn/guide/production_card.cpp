#include "gui/learn/guide/production_card.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int expandedContentIndent = 10; ///< aligns the content with the expand button

} // namespace

ProductionCard::ProductionCard(QWidget* parent)
    : QFrame(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setSpacing(3);
    m_title = new WrapLabel(this);
    m_title->setText(tr("In production"));
    m_title->setFont(Theme::font(1.0, QFont::DemiBold));
    m_expandButton = new QToolButton(this);
    m_expandButton->setObjectName(QStringLiteral("production"));
    m_expandButton->setProperty("kind", "plain");
    m_expandButton->setText(m_title->text());
    m_expandButton->setToolTip(tr("The same step as a command for your own cluster"));
    m_expandButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_expandButton->setCheckable(true);
    m_expandButton->setFocusPolicy(Qt::StrongFocus);
    m_introLabel = new WrapLabel(this);
    m_introLabel->setText(tr("The same step on your own cluster:"));
    m_introLabel->setProperty("role", "muted");
    m_commandLabel = new WrapLabel(this);
    m_commandLabel->setFont(Theme::mono(0.95));
    m_commandLabel->setTextFormat(Qt::PlainText);
    m_commandLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_copyButton = new QToolButton(this);
    m_copyButton->setObjectName(QStringLiteral("copyCommand"));
    m_copyButton->setText(tr("Copy"));
    m_copyButton->setAccessibleName(tr("Copy the command"));
    m_copyButton->setFocusPolicy(Qt::StrongFocus);
    connect(m_copyButton, &QToolButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_command); });
    auto* header = new QHBoxLayout;
    header->addWidget(m_title, 1);
    header->addWidget(m_expandButton);
    header->addStretch();
    header->addWidget(m_copyButton);
    column->addLayout(header);
    column->addWidget(m_introLabel);
    column->addWidget(m_commandLabel);
    connect(m_expandButton, &QToolButton::toggled, this, &ProductionCard::updateLayout);
    connect(&Theme::instance(), &Theme::changed, this, &ProductionCard::updateLayout);
    updateLayout();
    hide();
}

void ProductionCard::show(const std::string& command)
{
    const auto text = sanitizeText(command);
    setVisible(!text.isEmpty());
    if (text == m_command)
        return;
    m_command = text;
    updateCommandLabel();
}

void ProductionCard::setCompact(bool isCompact)
{
    if (isCompact == m_isCompact)
        return;
    m_isCompact = isCompact;
    updateLayout();
    updateCommandLabel();
}

void ProductionCard::setCollapsible(bool isCollapsible)
{
    m_isCollapsible = isCollapsible;
    updateLayout();
}

void ProductionCard::updateLayout()
{
    const bool isOpen = !m_isCollapsible || m_expandButton->isChecked();
    m_title->setVisible(!m_isCollapsible);
    m_expandButton->setVisible(m_isCollapsible);
    m_expandButton->setIcon(symbolIcon(isOpen ? Symbol::Down : Symbol::Up, Theme::instance().colors().muted));
    m_copyButton->setVisible(isOpen);
    m_introLabel->setVisible(isOpen && !m_isCompact);
    m_commandLabel->setVisible(isOpen);
    const int top = m_isCollapsible ? 2 : 10, left = m_isCollapsible ? 0 : 14;
    layout()->setContentsMargins(left, top, isOpen ? 8 : left, isOpen ? 12 : top);
    for (auto* line : {m_introLabel, m_commandLabel})
        line->setContentsMargins(m_isCollapsible ? expandedContentIndent : 0, 0, 0, 0);
    setLook(this, "card", isOpen ? QStringLiteral("soft") : QStringLiteral("none"));
}

void ProductionCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    updateCommandLabel();
}

void ProductionCard::updateCommandLabel()
{
    const int availableWidth =
        contentsRect().width() - layout()->contentsMargins().left() - layout()->contentsMargins().right();
    m_commandLabel->setText(m_isCompact
            ? m_commandLabel->fontMetrics().elidedText(m_command, Qt::ElideRight, availableWidth)
            : addCodeBreakHints(m_command));
    m_commandLabel->setToolTip(m_isCompact ? m_command : QString());
    // An elided command is incomplete, so it is not selectable. The "Copy" button copies the full command.
    m_commandLabel->setTextInteractionFlags(m_isCompact ? Qt::NoTextInteraction : Qt::TextSelectableByMouse);
}

} // namespace halab::app
