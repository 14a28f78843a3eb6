#pragma once

// Frames, lines and the cards of jobs as plain figures: the window paints them, and svg.h writes them down.

#include "cluster/picture/layout.h"

#include <functional>
#include <optional>

namespace halab::lab::picture {

/// A colour by what it is for.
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

struct Figure {
    enum class Kind { Box, Line, Text };
    enum class Stroke { Solid, Dashed, Dotted };

    Kind kind = Kind::Box;
    Box box = {}; ///< around all of it. A text begins at its left, in the middle of its height
    Tone ink = Tone::None, fill = Tone::None;
    double opacity = 1;
    double width = 1; ///< of the ink's line; of a text the height of its letters
    Stroke stroke = Stroke::Solid;
    double radius = 0; ///< of the corners of a box
    Way way = {};
    std::string text = {};
    bool isBold = false;
};
using Figures = std::vector<Figure>;

/// Of a text in letters that are so many pixels high.
using TextWidth = std::function<double(const std::string& text, double letters, bool isBold)>;

struct Scene {
    Plan plan;
    Layout layout;
    double em = 13;
};

/// What somebody looks at. Names are those of cards.
struct Focus {
    std::string pointed = {}, selected = {};
    std::optional<LinkView> link = {}; ///< that is selected
    const Frame* frame = nullptr; ///< of the plan: it is selected, or a node is dragged over it
    std::set<LinkLayer> hidden = {};
    std::set<std::string> counting = {}; ///< they show how often they are scraped
    double quiet = 0.34; ///< the opacity of a line on which nothing happens
};

Figure textFigure(const Box& box, std::string text, double letters, Tone ink, bool isBold = false);
Figure lineFigure(LinkLayer layer, Way way, bool isBusy);

/// "machine a · cut off".
std::string titleOf(const Frame& frame);
/// With room for each state of the frame, and for a sign after it.
double titleWidth(const Frame& frame, double em, const TextWidth& width);
Figure titleFigure(const Scene& scene, std::size_t frame);
void addFrames(const Scene& scene, const Focus& focus, Figures& out);

/// "no volume", "stand-in": what is special about a node. May be empty.
std::string marksOf(const NodeView& node);

Size jobSize(const Job& job, double em, const TextWidth& width);
Box dotBox(const Scene& scene, const std::string& card, std::size_t dot);
/// What stands on the card. The dot of `selected` has a ring, if the job has other nodes.
void addJob(const Scene& scene, const NodeView& card, const std::string& selected, Figures& out);

enum class Shown { Not, Alone, InBundle };
/// Servers scrape each other, too: those lines would hide what the picture is about, and are there only when they are
/// news. A link of a bundle is drawn alone when it is looked at, or has a fault that no frame tells of.
Shown howShown(const Plan& plan, const LinkView& link, const Focus& focus);
Way wayOf(const Scene& scene, const LinkView& link, const Focus& focus);
/// Something goes there, or would if the other end could take it.
bool isBusy(const Plan& plan, const LinkView& link);
void addLine(const Scene& scene, const LinkView& link, const Focus& focus, Figures& out);
/// All bundles, and all links that are drawn alone.
void addLines(const Scene& scene, const Focus& focus, Figures& out);

} // namespace halab::lab::picture
