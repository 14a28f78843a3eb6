#include "gui/views/sequence/sequence_page.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/widget_factories.h"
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
    createToolBar(events);
    connect(&Theme::instance(), &Theme::changed, this, &SequencePage::applyTheme);
    applyTheme();
}

void SequencePage::createToolBar(EventsPanel& events)
{
    m_toolBar = new QWidget(this);
    m_toolBar->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout(m_toolBar);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    m_filterPresets = new ComboBox(m_toolBar);
    m_filterPresets->setObjectName(QStringLiteral("sequencePresets"));
    m_filterPresets->setAccessibleName(tr("Which events to show"));
    m_filterPresets->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_filterPresets->setMinimumContentsLength(16);
    m_filterPresets->setModel(events.presets()->model());
    m_filterPresets->setCurrentIndex(events.presets()->currentIndex());
    connect(m_filterPresets, &QComboBox::activated, this, [this, &events](int index) {
        const auto filter = m_filterPresets->itemData(index);
        if (filter.isValid())
            events.filterField()->setText(filter.toString());
        m_filterPresets->setCurrentIndex(events.presets()->currentIndex());
    });
    connect(events.filterField(), &QLineEdit::textChanged, this, [this, &events] {
        m_filterPresets->setCurrentIndex(events.presets()->currentIndex());
        m_view->rebuild();
    });
    const auto zoomButton = [&](const char* name, const QString& text, double factor) {
        auto* button = makeIconButton(m_toolBar, name, text, {});
        connect(button, &QToolButton::clicked, this, [this, factor] { m_view->zoom(factor); });
        return button;
    };
    m_zoomOutButton = zoomButton("sequenceWider", tr("Zoom out (−)"), SequenceView::zoomStep);
    m_zoomInButton = zoomButton("sequenceCloser", tr("Zoom in (+)"), 1 / SequenceView::zoomStep);
    m_visibleDurationLabel = makeLineLabel({}, "muted", m_toolBar);
    m_visibleDurationLabel->setAlignment(Qt::AlignCenter);
    m_visibleDurationLabel->setMinimumWidth(
        QFontMetrics(Theme::font()).horizontalAdvance(QStringLiteral("00 min wide")));
    const auto updateZoomControls = [this] {
        m_visibleDurationLabel->setText(m_view->visibleDurationText());
        m_visibleDurationLabel->setMinimumWidth(
            std::max(m_visibleDurationLabel->minimumWidth(), m_visibleDurationLabel->sizeHint().width()));
        const bool hasTime = m_view->scale().to > m_view->scale().from;
        for (auto* button : {m_zoomOutButton, m_zoomInButton})
            button->setEnabled(hasTime);
    };
    connect(m_view, &SequenceView::scaleChanged, this, updateZoomControls);
    updateZoomControls();
    for (QWidget* widget :
        std::initializer_list<QWidget*>{m_filterPresets, m_zoomOutButton, m_visibleDurationLabel, m_zoomInButton})
        row->addWidget(widget);
}

void SequencePage::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_zoomOutButton->setIcon(symbolIcon(Symbol::Minus, colors.text));
    m_zoomInButton->setIcon(symbolIcon(Symbol::Plus, colors.text));
}

} // namespace halab::app
