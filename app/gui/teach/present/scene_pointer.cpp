#include "gui/teach/present/scene_pointer.h"

#include "gui/kit/theme/theme.h"
#include "gui/views/topology/topology_view.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>

namespace halab::app {

ScenePointer::ScenePointer(TopologyView* topology)
    : QWidget(topology)
    , m_topology(topology)
{
    setAttribute(Qt::WA_TransparentForMouseEvents);
}

void ScenePointer::pointAt(const lab::SceneFocus& focus)
{
    m_focus = focus;
    update();
}

void ScenePointer::paintEvent(QPaintEvent* /*event*/)
{
    if (!m_topology->snapshot())
        return;
    const qreal scale = m_topology->scale(), radius = 11 * scale;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(Theme::instance().colors().pending, 3 * scale));
    const auto& frames = m_topology->plan().frames;
    for (std::size_t i = 0; i < frames.size(); ++i)
        if (std::ranges::contains(m_focus.pointedParts, frames[i].name))
            painter.drawRoundedRect(m_topology->frameRect(i), radius, radius);
    for (const auto& link : m_topology->snapshot()->links) {
        if (!std::ranges::is_permutation(m_focus.pointedLink, std::vector{link.from, link.to}))
            continue;
        if (link.cut) // its own mark is there
            return;
        if (const auto path = m_topology->linkPath(link); !path.isEmpty())
            return painter.drawEllipse(path.pointAtPercent(0.5), radius, radius);
    }
}

} // namespace halab::app
