#include "gui/learn/guide/command_card.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

/// The indentation of the expanded card's content, in pixels. It aligns the content with the expand button.
constexpr int expandedContentIndent = 10;

} // namespace

CommandCard::CommandCard(const Options& options, QWidget* parent)
    : QFrame(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setSpacing(3);
    m_expandButton = new QToolButton(this);
    m_expandButton->setObjectName(options.name);
    m_expandButton->setProperty("kind", "plain");
    m_expandButton->setText(options.title);
    m_expandButton->setToolTip(options.introduction);
    m_expandButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_expandButton->setCheckable(true);
    m_expandButton->setChecked(options.isInitiallyOpen);
    m_expandButton->setFocusPolicy(Qt::StrongFocus);
    m_introLabel = makePlainLabel(options.introduction, "muted", this);
    m_commandLabel = makeSelectableLabel({}, this);
    m_commandLabel->setFont(Theme::mono(0.95));
    m_lookLabel = new WrapLabel(this);
    m_lookLabel->setObjectName(options.name + QStringLiteral("Look"));
    m_copyButton = new QToolButton(this);
    m_copyButton->setObjectName(QStringLiteral("copyCommand"));
    m_copyButton->setText(tr("Copy"));
    m_copyButton->setAccessibleName(tr("Copy the command"));
    m_copyButton->setFocusPolicy(Qt::StrongFocus);
    connect(m_copyButton, &QToolButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_command); });
    auto* header = new QHBoxLayout;
    header->addWidget(m_expandButton);
    header->addStretch();
    header->addWidget(m_copyButton);
    column->addLayout(header);
    column->addWidget(m_introLabel);
    column->addWidget(m_commandLabel);
    column->addWidget(m_lookLabel);
    connect(m_expandButton, &QToolButton::toggled, this, &CommandCard::updateLayout);
    connect(m_expandButton, &QToolButton::clicked, this, [this](bool isOpen) {
        m_wasToggledByUser = true;
        if (isOpen)
            Q_EMIT openedByUser();
    });
    connect(&Theme::instance(), &Theme::changed, this, &CommandCard::updateLayout);
    updateLayout();
    hide();
}

void CommandCard::show(const std::string& command, const std::string& look)
{
    if (std::exchange(m_look, look) != look)
        updateLayout();
    const auto text = sanitizeText(command);
    setVisible(!text.isEmpty());
    if (text == m_command)
        return;
    m_command = text;
    updateCommandLabel();
}

void CommandCard::setCompact(bool isCompact)
{
    if (isCompact == m_isCompact)
        return;
    m_isCompact = isCompact;
    updateLayout();
    updateCommandLabel();
}

void CommandCard::setOpenByDefault(bool isOpen)
{
    if (!m_wasToggledByUser)
        m_expandButton->setChecked(isOpen);
}

void CommandCard::updateLayout()
{
    const bool isOpen = m_expandButton->isChecked();
    m_expandButton->setIcon(symbolIcon(isOpen ? Symbol::Down : Symbol::Up, Theme::instance().colors().muted));
    m_copyButton->setVisible(isOpen);
    m_introLabel->setVisible(isOpen && !m_isCompact);
    m_commandLabel->setVisible(isOpen);
    showLabText(m_lookLabel, m_look);
    m_lookLabel->setVisible(isOpen && !m_look.empty());
    layout()->setContentsMargins(isOpen ? QMargins(0, 6, 6, 8) : QMargins(0, 2, 0, 2));
    for (auto* line : {m_introLabel, m_commandLabel, m_lookLabel})
        line->setContentsMargins(expandedContentIndent, 0, 0, 0);
    setLook(this, "card", isOpen ? QStringLiteral("soft") : QStringLiteral("none"));
}

void CommandCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    updateCommandLabel();
}

void CommandCard::updateCommandLabel()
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
