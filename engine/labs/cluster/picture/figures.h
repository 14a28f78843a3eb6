#pragma once

// Converts the frames, links and job cards of a topology diagram into drawing primitives. The window paints them, and
// svg.h serializes them.

#include "cluster/picture/layout.h"

#include <functional>
#include <map>
#include <optional>

namespace halab::lab::picture {

/// The type scale of all cards and frames, in em.
inline constexpr double cardNameScale = 1.05, cardDetailScale = 0.92;
inline constexpr double nameFontPixelsMin = 11; ///< A smaller name is hard to read.

/// A semantic colour, which the theme maps to an actual one.
enum class DiagramColor {
    None,
    Canvas,
    Panel,

    Text,
    Muted,
    Accent,
    Ok,
    Pending,
    Scrape,
    Alert,
    Gossip,
    Notification
};

/// A drawing primitive: a rounded rectangle, a polyline or a text.
struct Figure {
    enum class Kind { Box, Line, Text };
    enum class Stroke { Solid, Dashed, Dotted };

    Kind kind = Kind::Box;
    Box box = {}; ///< the bounding box; a text is left-aligned and vertically centred in it
    /// `color` is the stroke or text colour, and `fill` is the interior colour.
    DiagramColor color = DiagramColor::None, fill = DiagramColor::None;
    double opacity = 1;
    double width = 1; ///< the stroke width, or the font size of a text
    Stroke stroke = Stroke::Solid;
    double radius = 0; ///< the corner radius of a box
    Polyline points = {};
    std::string text = {};
    bool isBold = false;
};
using Figures = std::vector<Figure>;

/// Measures the width of a text. The font size and the result are in pixels.
using TextWidthFunction = std::function<double(const std::string& text, double fontSize, bool isBold)>;

/// The content of a diagram together with its layout.
struct DiagramScene {
    DiagramPlan plan;
    DiagramLayout layout;
    /// The base font size in pixels.
    double em = 13;
};

/// The hover, selection and filter state that affects drawing. All names are card names.
struct DiagramFocus {
    std::string hovered = {}, selected = {};
    std::optional<LinkView> selectedLink = {};
    /// The selected frame, or the frame under a dragged node. Points into DiagramPlan::frames.
    const DiagramFrame* highlightedFrame = nullptr;
    std::set<LinkLayer> hiddenLayers = {};
    /// The names of the node cards that display how often their node is scraped.
    std::set<std::string> cardsWithScrapeCount = {};
    double idleOpacity = 0.34; ///< the opacity of a link without traffic
    /// For each receiver that is drawn as a phone, the nodes that have notified it in this step. Its other links are
    /// grey. A demo also lists the senders of alerts.
    std::map<std::string, std::set<std::string>> senders = {};
    /// The cards on the way of an alert that the user follows. The links between them are lit, and all others faint.
    std::optional<std::set<std::string>> way = {};
};

Figure textFigure(const Box& box, std::string text, double fontSize, DiagramColor color, bool isBold = false);
Figure lineFigure(LinkLayer layer, Polyline points, bool isBusy);

/// Returns the frame's title with its state, such as "machine a · cut off".
std::string titleOf(const DiagramFrame& frame);
/// Returns the width to reserve for the title of a machine or zone in the diagram. Includes space for the longest state
/// suffix, such as "cut off", and for an icon.
double titleWidth(const DiagramFrame& frame, double em, const TextWidthFunction& textWidth);
Figure titleFigure(const DiagramScene& scene, std::size_t frame);
void addFrames(const DiagramScene& scene, const DiagramFocus& focus, Figures& out);

/// Returns the node's special properties, such as "mock · no volume". May be empty.
std::string nodeTagsText(const NodeView& node);

Size jobCardSize(const JobCard& job, double em, const TextWidthFunction& textWidth);
/// Returns the cell of one target's dot on a job card.
Box dotBox(const DiagramScene& scene, const std::string& card, std::size_t dot);
/// Appends the shapes of a scrape job's card to `out`: the title, the target count and one dot per target. If the job
/// has several nodes, the dot of the node `selected` gets a ring.
void addJobCardContent(const DiagramScene& scene, const NodeView& card, const std::string& selected, Figures& out);

enum class LinkVisibility { Hidden, Separate, InBundle };
/// Decides whether a link is hidden, drawn as its own line, or merged with other links into a bundle. Scrapes of an
/// Alertmanager are normally hidden to avoid clutter; a fault, hovering or selection can reveal them. A link leaves
/// its bundle if it is faulty or highlighted by `focus`. A cut does not count as a fault if the machine or zone is
/// already drawn as cut off.
LinkVisibility linkVisibility(const DiagramPlan& plan, const LinkView& link, const DiagramFocus& focus);
Polyline linkPath(const DiagramScene& scene, const LinkView& link, const DiagramFocus& focus);
/// Returns true if the link is drawn as busy. Scrape links never are, nor are links over which nothing arrives. Of the
/// others, gossip links are always active, alert links while their source has firing alerts, and all while they carry
/// messages.
bool isLinkActive(const DiagramPlan& plan, const LinkView& link);
/// Returns true for an alert link whose sender has resolved alerts, but no firing one.
bool carriesOnlyResolved(const DiagramPlan& plan, const LinkView& link);
void addLine(const DiagramScene& scene, const LinkView& link, const DiagramFocus& focus, Figures& out);
/// Adds the lines of all links in the diagram to `out`, whether the links are drawn as a bundle or individually.
void addLines(const DiagramScene& scene, const DiagramFocus& focus, Figures& out);

} // namespace halab::lab::picture
