#include "gui/inspector/panel/inspector_header.h"

#include "gui/inspector/panel/node_icon.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

InspectorHeader::InspectorHeader(QWidget* parent)
    : QWidget(parent)
    , m_layout(new QBoxLayout(QBoxLayout::LeftToRight, this))
    , m_icon(new NodeIcon(this))
    , m_title(new ElidedLabel(this))
    , m_subtitle(new ElidedLabel(this))
    , m_address(new ElidedLabel(this))
    , m_addressNote(new ElidedLabel(this))
    , m_asOfLabel(new QLabel(this))
    , m_menuButton(makeIconButton(this, "nodeMenu", tr("All actions for this node"), QStringLiteral("M")))
    , m_closeButton(makeIconButton(this, "inspectorClose", tr("Close this pane"), {}))
{
    m_title->setFont(Theme::font(1.1, QFont::DemiBold));
    m_address->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_asOfLabel->setObjectName(QStringLiteral("asOf"));
    auto* name = new QHBoxLayout;
    name->setSpacing(8);
    name->addWidget(m_icon);
    name->addWidget(m_title, 1);
    m_layout->addLayout(name);
    m_layout->addWidget(m_asOfLabel);
    for (auto* line : {m_subtitle, m_address, m_addressNote}) {
        line->setProperty("role", "muted");
        m_layout->addWidget(line);
    }
    auto* buttons = new QHBoxLayout;
    for (auto* button : {m_menuButton, m_closeButton}) {
        button->setProperty("kind", "bare");
        buttons->addWidget(button);
    }
    buttons->addStretch();
    m_layout->addLayout(buttons);
    m_layout->addStretch(1);

    connect(m_menuButton, &QToolButton::clicked, this,
        [this] { Q_EMIT menuRequested(m_menuButton->mapToGlobal(QPoint(0, m_menuButton->height()))); });
    connect(m_closeButton, &QToolButton::clicked, this, &InspectorHeader::closeRequested);
    connect(&Theme::instance(), &Theme::changed, this, &InspectorHeader::applyTheme);
    applyTheme();
}

void InspectorHeader::setSidebar(bool isSidebar)
{
    constexpr int sidebarWidthEm = 16;
    m_layout->setDirection(isSidebar ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_layout->setContentsMargins(isSidebar ? QMargins(12, 8, 0, 2) : QMargins(16, 0, 8, 0));
    m_layout->setSpacing(isSidebar ? 2 : 10);
    setMinimumWidth(isSidebar ? sidebarWidthEm * Theme::letter() : 0);
    setMaximumWidth(isSidebar ? minimumWidth() : QWIDGETSIZE_MAX);
    updateVisibility();
}

void InspectorHeader::showNode(const lab::NodeView& node, lab::NodeKind drawnAs)
{
    m_title->setText(sanitizeLine(node.name));
    m_subtitle->setText(sanitizeLine(node.stateText));
    m_address->setText(node.address.empty() ? QString() : tr("web %1").arg(sanitizeText(node.address)));
    m_addressNote->setText(sanitizeText(node.addressNote));
    const bool hasPosition = node.kind == lab::NodeKind::Alertmanager && node.position >= 0;
    m_icon->set(drawnAs, node.state, hasPosition ? QString::number(node.position) : QString());
    m_icon->setToolTip(hasPosition ? positionTold(node.position) : QString());
    m_menuButton->setVisible(!node.isGuest && !m_isReadOnly);
    m_closeButton->show();
    updateVisibility();
}

void InspectorHeader::showTitle(const QString& title, const QString& subtitle)
{
    m_title->setText(title);
    m_subtitle->setText(subtitle);
    m_address->clear();
    m_addressNote->clear();
    m_menuButton->hide();
    m_closeButton->hide();
    updateVisibility();
}

void InspectorHeader::showAsOf(const QString& text)
{
    m_asOfLabel->setText(text);
    updateVisibility();
}

QRect InspectorHeader::freeArea() const
{
    if (!isVisible() || m_layout->direction() != QBoxLayout::TopToBottom)
        return {};
    return rect().marginsRemoved(m_layout->contentsMargins()).intersected({0, sizeHint().height(), width(), height()});
}

bool InspectorHeader::event(QEvent* event)
{
    const bool isHandled = QWidget::event(event);
    const auto type = event->type();
    if (type == QEvent::Show || type == QEvent::Hide || type == QEvent::Resize || type == QEvent::LayoutRequest)
        Q_EMIT freeAreaChanged();
    return isHandled;
}

void InspectorHeader::updateVisibility()
{
    constexpr int addressNoteWidthMinEm = 50;
    const bool isSidebar = m_layout->direction() == QBoxLayout::TopToBottom, showsNode = !m_closeButton->isHidden();
    m_icon->setVisible(isSidebar && showsNode);
    m_title->setVisible(isSidebar); // the tab also has the name
    m_addressNote->setVisible(parentWidget()->width() >= addressNoteWidthMinEm * Theme::letter());
    m_asOfLabel->setVisible(!m_asOfLabel->text().isEmpty());
}

void InspectorHeader::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_menuButton->setIcon(symbolIcon(Symbol::More, colors.text));
    m_closeButton->setIcon(symbolIcon(Symbol::Cross, colors.text));
    m_asOfLabel->setStyleSheet(QStringLiteral("color:%1; font-weight:600;").arg(colors.pending.name()));
}

} // namespace halab::app
