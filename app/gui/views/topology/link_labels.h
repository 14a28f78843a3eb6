#pragma once

#include "cluster/picture/figures.h"
#include "gui/views/topology/link_label_placer.h"
#include "gui/views/topology/link_notes.h"

#include <QPainter>
#include <QStringList>

namespace halab::app {

class TopologyView;

/// The marker and text of a faulty link.
struct LinkLabel {
    lab::LinkView link;
    LinkLabelPlacer::Placement placement;
    QStringList lines;
    bool hasLoss = false; ///< True if gossip was lost on the link. The label's second line then says what was lost.
};

/// Places and paints the labels of the links in a TopologyView, in scene coordinates.
class LinkLabels {
public:
    explicit LinkLabels(const TopologyView& topology)
        : m_topology(topology)
    {
    }

    /// Places the labels clear of the lines in `figures`. `missingLinks` are labelled like cut links.
    void place(const lab::picture::Figures& figures, const std::vector<lab::LinkView>& missingLinks);
    void paint(QPainter& painter) const;
    const std::vector<LinkLabel>& labels() const { return m_linkLabels; }
    const std::vector<PlacedLinkNote>& notes() const { return m_notes; }

private:
    void placeFaultLabels(const lab::picture::Figures& figures, const std::vector<lab::LinkView>& missingLinks);
    void placeFaultLabel(const lab::LinkView& link, LinkLabelPlacer& placer, bool showsText);
    void paintFaultLabel(QPainter& painter, const LinkLabel& label) const;

    const TopologyView& m_topology;
    std::vector<LinkLabel> m_linkLabels;
    std::vector<PlacedLinkNote> m_notes;
};

} // namespace halab::app
