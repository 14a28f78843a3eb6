#include "gui/workspace/panes/run_header_bar.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/session/playhead.h"

#include <QHBoxLayout>

namespace halab::app {

RunHeaderBar::RunHeaderBar(QWidget* parent)
    : QFrame(parent)
    , m_row(new QHBoxLayout)
    , m_title(new ElidedLabel(this))
    , m_clock(new QLabel(this))
{
    setObjectName(QStringLiteral("topBar"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 9, 14, 9);
    column->setSpacing(2);
    for (auto* row : {new QHBoxLayout, m_row}) {
        row->setSpacing(8);
        column->addLayout(row);
    }
    m_title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_clock->setFont(Theme::mono(1.3));
    connect(&Theme::instance(), &Theme::changed, this, &RunHeaderBar::applyTheme);
}

QHBoxLayout* RunHeaderBar::upperRow() const { return static_cast<QHBoxLayout*>(layout()->itemAt(0)); }

QToolButton* RunHeaderBar::addButton(const char* name, Symbol symbol, const QString& text, const QString& shortcut)
{
    auto* button = makeIconButton(this, name, text, shortcut);
    button->setIcon(symbolIcon(symbol, Theme::instance().colors().text));
    m_buttons.append({button, symbol});
    return button;
}

void RunHeaderBar::applyTheme()
{
    for (const auto& [button, symbol] : m_buttons)
        button->setIcon(symbolIcon(symbol, Theme::instance().colors().text));
}

void RunHeaderBar::showClock(const Playhead& playhead)
{
    m_clock->setText(labTime(playhead.moment(), playhead.labStart()));
}

void RunHeaderBar::applyPastBadgeStyle(QLabel& label)
{
    const auto& theme = Theme::instance();
    const auto background = theme.soft(theme.colors().pending);
    label.setStyleSheet(
        QStringLiteral("QLabel { color:%1; background:%2; border-radius:5px; padding:3px 9px; font-weight:600; }")
            .arg(theme.readable(theme.colors().pending, background).name(), background.name()));
}

} // namespace halab::app
