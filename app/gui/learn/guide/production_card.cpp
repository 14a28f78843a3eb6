#include "gui/learn/guide/production_card.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int inside = 10; ///< aligns the content with the expand button

} // namespace

ProductionCard::ProductionCard(QWidget* parent)
    : QFrame(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setSpacing(3);
    m_title = new WrapLabel(this);
    m_title->setText(tr("In production"));
    m_title->setFont(Theme::font(1.0, QFont::DemiBold));
    m_fold = new QToolButton(this);
    m_fold->setObjectName(QStringLiteral("production"));
    m_fold->setProperty("kind", "plain");
    m_fold->setText(m_title->text());
    m_fold->setToolTip(tr("The same step as a command for your own cluster"));
    m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_fold->setCheckable(true);
    m_fold->setFocusPolicy(Qt::StrongFocus);
    m_about = new WrapLabel(this);
    m_about->setText(tr("The same step on your own cluster:"));
    m_about->setProperty("role", "muted");
    m_text = new WrapLabel(this);
    m_text->setFont(Theme::mono(0.95));
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_copy = new QToolButton(this);
    m_copy->setObjectName(QStringLiteral("copyCommand"));
    m_copy->setText(tr("Copy"));
    m_copy->setAccessibleName(tr("Copy the command"));
    m_copy->setFocusPolicy(Qt::StrongFocus);
    connect(m_copy, &QToolButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_command); });
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_fold);
    head->addStretch();
    head->addWidget(m_copy);
    column->addLayout(head);
    column->addWidget(m_about);
    column->addWidget(m_text);
    connect(m_fold, &QToolButton::toggled, this, &ProductionCard::arrange);
    connect(&Theme::instance(), &Theme::changed, this, &ProductionCard::arrange);
    arrange();
    hide();
}

void ProductionCard::show(const std::string& command)
{
    const auto text = shownText(command);
    setVisible(!text.isEmpty());
    if (text == m_command)
        return;
    m_command = text;
    fit();
}

void ProductionCard::setLow(bool low)
{
    if (low == m_low)
        return;
    m_low = low;
    arrange();
    fit();
}

void ProductionCard::setFoldable(bool isFoldable)
{
    m_isFoldable = isFoldable;
    arrange();
}

void ProductionCard::arrange()
{
    const bool isOpen = !m_isFoldable || m_fold->isChecked();
    m_title->setVisible(!m_isFoldable);
    m_fold->setVisible(m_isFoldable);
    m_fold->setIcon(symbolIcon(isOpen ? Symbol::Down : Symbol::Up, Theme::instance().colors().muted));
    m_copy->setVisible(isOpen);
    m_about->setVisible(isOpen && !m_low);
    m_text->setVisible(isOpen);
    const int above = m_isFoldable ? 2 : 10, left = m_isFoldable ? 0 : 14;
    layout()->setContentsMargins(left, above, isOpen ? 8 : left, isOpen ? 12 : above);
    for (auto* line : {m_about, m_text})
        line->setContentsMargins(m_isFoldable ? inside : 0, 0, 0, 0);
    setLook(this, "card", isOpen ? QStringLiteral("soft") : QStringLiteral("none"));
}

void ProductionCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    fit();
}

void ProductionCard::fit()
{
    const int room = contentsRect().width() - layout()->contentsMargins().left() - layout()->contentsMargins().right();
    m_text->setText(
        m_low ? m_text->fontMetrics().elidedText(m_command, Qt::ElideRight, room) : withWholeNames(m_command));
    m_text->setToolTip(m_low ? m_command : QString());
    // use "Copy" for an elided command
    m_text->setTextInteractionFlags(m_low ? Qt::NoTextInteraction : Qt::TextSelectableByMouse);
}

} // namespace halab::app
