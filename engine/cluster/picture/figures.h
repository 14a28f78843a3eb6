#pragma once

// Converts the frames, links and job cards of a topology diagram into drawing primitives. The window paints them, and
// svg.h serializes them.

#include "cluster/picture/layout.h"

#include <functional>
#include <optional>

namespace halab::lab::picture {

/// A semantic colour, which the theme maps to an actual one.
enum class Tone {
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
    /// `color` is that of the stroke or the text.
    Tone ink = Tone::None, fill = Tone::None;
    double opacity = 1;
    double width = 1; ///< the stroke width, or the font size of a text
    Stroke stroke = Stroke::Solid;
    double radius = 0; ///< the corner radius of a box
    Way way = {};
    std::string text = {};
    bool isBold = false;
};
using Figures = std::vector<Figure>;

/// Measures the width of a text. The font size and the result are in pixels.
using TextWidth = std::function<double(const std::string& text, double letters, bool isBold)>;

/// The content of a diagram together with its layout.
struct Scene {
    Plan plan;
    Layout layout;
    /// The base font size in pixels.
    double em = 13;
};

/// The hover, selection and filter state that affects drawing. All names are card names.
struct Focus {
    std::string pointed = {}, selected = {};
    std::optional<LinkView> link = {};
    const Frame* frame = nullptr; ///< the plan's frame that is selected or that a node is dragged over
    std::set<LinkLayer> hidden = {};
    std::set<std::string> counting = {}; ///< cards that show how often they are scraped
    double quiet = 0.34; ///< the opacity of a link without traffic
};

Figure textFigure(const Box& box, std::string text, double letters, Tone ink, bool isBold = false);
Figure lineFigure(LinkLayer layer, Way way, bool isBusy);

/// Returns the frame's title with its state, such as "machine a · cut off".
std::string titleOf(const Frame& frame);
/// Returns a width that fits the title in any state of the frame, plus an icon after it.
double titleWidth(const Frame& frame, double em, const TextWidth& width);
Figure titleFigure(const Scene& scene, std::size_t frame);
void addFrames(const Scene& scene, const Focus& focus, Figures& out);

/// Returns the node's special properties, such as "stand-in · no volume". May be empty.
std::string marksOf(const NodeView& node);

Size jobSize(const Job& job, double em, const TextWidth& width);
/// Returns the cell of one target's dot on a job card.
Box dotBox(const Scene& scene, const std::string& card, std::size_t dot);
/// Adds the title, count and dots of a job card. The dot of `selected` gets a ring if the job has several nodes.
void addJob(const Scene& scene, const NodeView& card, const std::string& selected, Figures& out);

enum class Shown { Not, Alone, InBundle };
/// Decides how to draw a link. Scrapes between servers would clutter the diagram, so they appear only if they are
/// faulty or in focus. A bundled link is drawn separately if it is in focus or has a fault that no frame shows.
Shown howShown(const Plan& plan, const LinkView& link, const Focus& focus);
Way wayOf(const Scene& scene, const LinkView& link, const Focus& focus);
/// Returns true if the link carries traffic, or would if its destination were up.
bool isBusy(const Plan& plan, const LinkView& link);
void addLine(const Scene& scene, const LinkView& link, const Focus& focus, Figures& out);
/// Adds all bundles, and all links that are drawn separately.
void addLines(const Scene& scene, const Focus& focus, Figures& out);

} // namespace halab::lab::picture
