#include "gui/views/sequence/sequence_page.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/views/events/event_filter.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_view.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

SequencePage::SequencePage(EventsPanel& events, Playhead& playhead, QWidget* parent)
    : QWidget(parent)
    , m_view(new SequenceView(*events.model(), *events.filter(), playhead, this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_view);
    makeTools(events);
    connect(&Theme::instance(), &Theme::changed, this, &SequencePage::applyTheme);
    applyTheme();
}

void SequencePage::makeTools(EventsPanel& events)
{
    m_tools = new QWidget(this);
    m_tools->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout(m_tools);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    m_presets = new ComboBox(m_tools);
    m_presets->setObjectName(QStringLiteral("sequencePresets"));
    m_presets->setAccessibleName(tr("Which events to show"));
    m_presets->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_presets->setMinimumContentsLength(16);
    m_presets->setModel(events.presets()->model());
    m_presets->setCurrentIndex(events.presets()->currentIndex());
    connect(m_presets, &QComboBox::activated, this, [this, &events](int index) {
        const auto filter = m_presets->itemData(index);
        if (filter.isValid())
            events.filterField()->setText(filter.toString());
        m_presets->setCurrentIndex(events.presets()->currentIndex());
    });
    connect(events.filterField(), &QLineEdit::textChanged, this, [this, &events] {
        m_presets->setCurrentIndex(events.presets()->currentIndex());
        m_view->rebuild();
    });
    const auto zoomButton = [&](const char* name, const QString& text, double factor) {
        auto* button = new QToolButton(m_tools);
        button->setObjectName(QString::fromLatin1(name));
        button->setAccessibleName(text);
        button->setToolTip(text);
        button->setFocusPolicy(Qt::StrongFocus);
        connect(button, &QToolButton::clicked, this, [this, factor] { m_view->zoom(factor); });
        return button;
    };
    m_wider = zoomButton("sequenceWider", tr("Zoom out (−)"), SequenceView::zoomStep);
    m_closer = zoomButton("sequenceCloser", tr("Zoom in (+)"), 1 / SequenceView::zoomStep);
    m_width = new QLabel(m_tools);
    m_width->setProperty("role", "muted");
    m_width->setAlignment(Qt::AlignCenter);
    m_width->setMinimumWidth(QFontMetrics(Theme::font()).horizontalAdvance(QStringLiteral("00 min wide")));
    const auto showWidth = [this] {
        m_width->setText(m_view->widthText());
        m_width->setMinimumWidth(std::max(m_width->minimumWidth(), m_width->sizeHint().width()));
        const bool hasTime = m_view->scale().to > m_view->scale().from;
        for (auto* button : {m_wider, m_closer})
            button->setEnabled(hasTime);
    };
    connect(m_view, &SequenceView::scaleChanged, this, showWidth);
    showWidth();
    for (QWidget* widget : std::initializer_list<QWidget*>{m_presets, m_wider, m_width, m_closer})
        row->addWidget(widget);
}

void SequencePage::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_wider->setIcon(symbolIcon(Symbol::Minus, colors.text));
    m_closer->setIcon(symbolIcon(Symbol::Plus, colors.text));
}

} // namespace halab::app
