#include "gui/inspector/panel/inspector_header.h"

#include "gui/inspector/panel/node_action_bar.h"
#include "gui/inspector/panel/node_icon.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/elided_label.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int headerMargin = 16;
constexpr double titleFontScale = 1.3;

} // namespace

InspectorHeader::InspectorHeader(QWidget* parent)
    : QWidget(parent)
    , m_icon(new NodeIcon(this))
    , m_title(new ElidedLabel(this))
    , m_subtitle(new ElidedLabel(this))
    , m_address(new QLabel(this))
    , m_widenButton(new QToolButton(this))
    , m_closeButton(new QToolButton(this))
    , m_actionBar(new NodeActionBar(this))
    , m_notes(new QWidget(parent))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(headerMargin, 12, headerMargin, 6);
    column->setSpacing(8);
    auto* head = new QHBoxLayout;
    head->setSpacing(10);
    auto* names = new QVBoxLayout;
    names->setSpacing(1);
    m_title->setFont(Theme::font(titleFontScale, QFont::DemiBold));
    names->addWidget(m_title);
    for (auto* line : std::initializer_list<QLabel*>{m_subtitle, m_address}) {
        line->setProperty("role", "muted");
        names->addWidget(line);
    }
    m_address->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeButtons();
    head->addWidget(m_icon, 0, Qt::AlignTop);
    head->addLayout(names, 1);
    head->addWidget(m_widenButton, 0, Qt::AlignTop);
    head->addWidget(m_closeButton, 0, Qt::AlignTop);
    column->addLayout(head);
    column->addWidget(m_actionBar);
    makeNotes();
    connect(m_actionBar, &NodeActionBar::actionTriggered, this, &InspectorHeader::actionTriggered);
    connect(m_actionBar, &NodeActionBar::menuRequested, this, &InspectorHeader::menuRequested);
    connect(&Theme::instance(), &Theme::changed, this, &InspectorHeader::applyTheme);
    applyTheme();
}

void InspectorHeader::makeButtons()
{
    m_widenButton->setObjectName(QStringLiteral("inspectorWide"));
    m_widenButton->setAccessibleName(tr("Make this pane wider"));
    m_widenButton->setToolTip(m_widenButton->accessibleName());
    m_widenButton->setCheckable(true);
    m_closeButton->setObjectName(QStringLiteral("inspectorClose"));
    m_closeButton->setAccessibleName(tr("Close this pane"));
    m_closeButton->setToolTip(tr("Close this pane (Esc)"));
    for (auto* button : {m_widenButton, m_closeButton}) {
        button->setProperty("kind", "bare");
        button->setFocusPolicy(Qt::StrongFocus);
    }
    m_closeButton->hide();
    connect(m_widenButton, &QToolButton::toggled, this, &InspectorHeader::wideRequested);
    connect(m_closeButton, &QToolButton::clicked, this, &InspectorHeader::closeRequested);
}

void InspectorHeader::makeNotes()
{
    auto* column = new QVBoxLayout(m_notes);
    column->setContentsMargins(headerMargin, 8, headerMargin, 0);
    column->setSpacing(2);
    m_addressNote = new ElidedLabel(m_notes);
    m_addressNote->setProperty("role", "muted");
    m_asOfLabel = new QLabel(m_notes);
    m_asOfLabel->setObjectName(QStringLiteral("asOf"));
    column->addWidget(m_asOfLabel);
    column->addWidget(m_addressNote);
    showAsOf({});
}

void InspectorHeader::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_widenButton->setIcon(symbolIcon(Symbol::Widen, colors.text));
    m_closeButton->setIcon(symbolIcon(Symbol::Cross, colors.text));
    m_asOfLabel->setStyleSheet(QStringLiteral("color:%1; font-weight:600;").arg(colors.pending.name()));
}

void InspectorHeader::showNode(const lab::NodeView& node, lab::NodeKind drawnAs, bool isPast, bool isCompact)
{
    const auto name = QString::fromStdString(node.name);
    m_title->setText(sanitizeLine(name));
    m_subtitle->setText(sanitizeLine(node.stateText));
    m_address->setText(node.address.empty() ? QString() : tr("web %1").arg(sanitizeText(node.address)));
    for (auto* line : std::initializer_list<QWidget*>{m_icon, m_subtitle, m_address})
        line->setVisible(!isCompact);
    m_addressNote->setText(sanitizeText(node.addressNote));
    const bool hasPosition = node.kind == lab::NodeKind::Alertmanager && node.position >= 0;
    m_icon->set(drawnAs, node.state, hasPosition ? QString::number(node.position) : QString());
    m_icon->setToolTip(hasPosition ? positionTold(node.position) : QString());
    m_actionBar->showNode(name, node.state);
    m_actionBar->setPast(isPast);
    m_actionBar->setVisible(!node.isGuest && !m_isReadOnly && !isCompact);
    m_widenButton->setVisible(!node.isGuest && !m_isOnlyPane);
    updateNotesVisibility();
}

void InspectorHeader::showTitle(const QString& title, const QString& subtitle)
{
    m_widenButton->setVisible(!m_isOnlyPane);
    m_title->setText(title);
    m_subtitle->setText(subtitle);
    m_subtitle->setVisible(!subtitle.isEmpty());
    m_addressNote->clear();
    for (auto* other : std::initializer_list<QWidget*>{m_icon, m_address, m_actionBar})
        other->hide();
    updateNotesVisibility();
}

void InspectorHeader::setOnlyPane(bool isOnlyPane)
{
    m_isOnlyPane = isOnlyPane;
    m_widenButton->setVisible(!isOnlyPane);
}

void InspectorHeader::setClosable(bool isClosable) { m_closeButton->setVisible(isClosable); }

void InspectorHeader::showAsOf(const QString& text)
{
    m_asOfLabel->setText(text);
    updateNotesVisibility();
}

void InspectorHeader::updateNotesVisibility()
{
    m_addressNote->setVisible(!m_addressNote->text().isEmpty());
    m_asOfLabel->setVisible(!m_asOfLabel->text().isEmpty());
    m_notes->setVisible(!m_addressNote->isHidden() || !m_asOfLabel->isHidden());
}

} // namespace halab::app
