#include "gui/inspector/panel/inspector_head.h"

#include "gui/inspector/panel/node_icon.h"
#include "gui/inspector/panel/node_verbs.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int headMargin = 16;
constexpr double titleSize = 1.3;

} // namespace

InspectorHead::InspectorHead(QWidget* parent)
    : QWidget(parent)
    , m_icon(new NodeIcon(this))
    , m_title(new ElidedLabel(this))
    , m_subtitle(new ElidedLabel(this))
    , m_address(new QLabel(this))
    , m_wide(new QToolButton(this))
    , m_close(new QToolButton(this))
    , m_verbs(new VerbBar(this))
    , m_notes(new QWidget(parent))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(headMargin, 12, headMargin, 6);
    column->setSpacing(8);
    auto* head = new QHBoxLayout;
    head->setSpacing(10);
    auto* names = new QVBoxLayout;
    names->setSpacing(1);
    m_title->setFont(Theme::font(titleSize, QFont::DemiBold));
    names->addWidget(m_title);
    for (auto* line : std::initializer_list<QLabel*>{m_subtitle, m_address}) {
        line->setProperty("role", "muted");
        names->addWidget(line);
    }
    m_address->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeButtons();
    head->addWidget(m_icon, 0, Qt::AlignTop);
    head->addLayout(names, 1);
    head->addWidget(m_wide, 0, Qt::AlignTop);
    head->addWidget(m_close, 0, Qt::AlignTop);
    column->addLayout(head);
    column->addWidget(m_verbs);
    makeNotes();
    connect(m_verbs, &VerbBar::chosen, this, &InspectorHead::verbChosen);
    connect(m_verbs, &VerbBar::menuWanted, this, &InspectorHead::menuWanted);
    connect(&Theme::instance(), &Theme::changed, this, &InspectorHead::applyTheme);
    applyTheme();
}

void InspectorHead::makeButtons()
{
    m_wide->setObjectName(QStringLiteral("inspectorWide"));
    m_wide->setAccessibleName(tr("Make this pane wider"));
    m_wide->setToolTip(m_wide->accessibleName());
    m_wide->setCheckable(true);
    m_close->setObjectName(QStringLiteral("inspectorClose"));
    m_close->setAccessibleName(tr("Close this pane"));
    m_close->setToolTip(tr("Close this pane (Esc)"));
    for (auto* button : {m_wide, m_close}) {
        button->setProperty("kind", "bare");
        button->setFocusPolicy(Qt::StrongFocus);
    }
    m_close->hide();
    connect(m_wide, &QToolButton::toggled, this, &InspectorHead::wideWanted);
    connect(m_close, &QToolButton::clicked, this, &InspectorHead::closeWanted);
}

void InspectorHead::makeNotes()
{
    auto* column = new QVBoxLayout(m_notes);
    column->setContentsMargins(headMargin, 8, headMargin, 0);
    column->setSpacing(2);
    m_note = new ElidedLabel(m_notes);
    m_note->setProperty("role", "muted");
    m_asOf = new QLabel(m_notes);
    m_asOf->setObjectName(QStringLiteral("asOf"));
    column->addWidget(m_asOf);
    column->addWidget(m_note);
    showAsOf({});
}

void InspectorHead::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_wide->setIcon(symbolIcon(Symbol::Widen, colors.text));
    m_close->setIcon(symbolIcon(Symbol::Cross, colors.text));
    m_asOf->setStyleSheet(QStringLiteral("color:%1; font-weight:600;").arg(colors.pending.name()));
}

void InspectorHead::showNode(const lab::NodeView& node, lab::NodeKind drawnAs, bool isPast, bool isBrief)
{
    const auto name = QString::fromStdString(node.name);
    m_title->setText(shownLine(name));
    m_subtitle->setText(shownLine(node.stateText));
    m_address->setText(node.address.empty() ? QString() : tr("web %1").arg(shownText(node.address)));
    for (auto* line : std::initializer_list<QWidget*>{m_icon, m_subtitle, m_address})
        line->setVisible(!isBrief);
    m_note->setText(shownText(node.addressNote));
    const bool hasPlace = node.kind == lab::NodeKind::Alertmanager && node.position >= 0;
    m_icon->set(drawnAs, node.state, hasPlace ? QString::number(node.position) : QString());
    m_icon->setToolTip(hasPlace ? positionTold(node.position) : QString());
    m_verbs->show(name, node.state);
    m_verbs->setPast(isPast);
    m_verbs->setVisible(!node.isGuest && !m_isReadOnly && !isBrief);
    m_wide->setVisible(!node.isGuest && !m_isAlone);
    showNotes();
}

void InspectorHead::showTitle(const QString& title, const QString& subtitle)
{
    m_wide->setVisible(!m_isAlone);
    m_title->setText(title);
    m_subtitle->setText(subtitle);
    m_subtitle->setVisible(!subtitle.isEmpty());
    m_note->clear();
    for (auto* other : std::initializer_list<QWidget*>{m_icon, m_address, m_verbs})
        other->hide();
    showNotes();
}

void InspectorHead::setAlone(bool alone)
{
    m_isAlone = alone;
    m_wide->setVisible(!alone);
}

void InspectorHead::setClosable(bool isClosable) { m_close->setVisible(isClosable); }

void InspectorHead::showAsOf(const QString& text)
{
    m_asOf->setText(text);
    showNotes();
}

void InspectorHead::showNotes()
{
    m_note->setVisible(!m_note->text().isEmpty());
    m_asOf->setVisible(!m_asOf->text().isEmpty());
    m_notes->setVisible(!m_note->isHidden() || !m_asOf->isHidden());
}

} // namespace halab::app
