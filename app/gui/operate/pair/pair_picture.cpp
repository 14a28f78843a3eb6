#include "gui/operate/pair/pair_picture.h"

#include "cluster/picture/plan.h"
#include "convert/cluster_nodes.h"
#include "convert/design_deployment.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/topology/figure_painting.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

lab::picture::DiagramSheet buildPairSheet(const pairing::PairResult& result)
{
    const auto nodes = result.problem.empty() ? convert::makeNodesWithoutRejectedSettings(result.deployment)
                                              : fail(ErrorKind::NotFound, {});
    const auto exercise =
        nodes ? convert::loadLabFromFiles(convert::toLabFolder(*nodes, "pair").files) : std::unexpected(nodes.error());
    if (!exercise)
        return {};
    std::set<std::string> newNodes;
    for (const auto& [node, server] : nodes->serverNameByNode)
        if (result.newServers.contains(server))
            newNodes.insert(node);
    return lab::picture::buildDiagramSheet(lab::staticSnapshotOf(*exercise), {}, newNodes);
}

void PairPicture::setSheet(lab::picture::DiagramSheet sheet)
{
    m_sheet = std::move(sheet);
    setVisible(!m_sheet.figures.empty());
    update();
}

void PairPicture::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), Theme::instance().colors().canvas);
    const QRectF bounds(0, 0, m_sheet.size.width, m_sheet.size.height);
    if (bounds.isEmpty())
        return;
    const qreal scale = std::min({1.0, width() / bounds.width(), height() / bounds.height()});
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(QRectF(rect()).center() - bounds.center() * scale);
    painter.scale(scale, scale);
    paintFigures(painter, m_sheet.figures, bounds);
}

} // namespace halab::app
