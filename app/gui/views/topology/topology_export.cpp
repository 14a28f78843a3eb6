#include "gui/views/topology/topology_export.h"

#include "cli/operate/draw.h"
#include "cluster/picture/svg.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/running.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/missing_glyphs.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/topology_view.h"

#include <QApplication>
#include <QBuffer>
#include <QImage>

#include <clocale>
#include <cmath>

namespace halab::app {

namespace {

struct TopologyExportText {
    Q_DECLARE_TR_FUNCTIONS(TopologyExportText)
};

/// Calls `paint` on an image of `size` and returns the PNG bytes. Uses double resolution, reduced if needed to stay
/// within 40 million pixels and 30,000 pixels per side.
Result<std::string> renderPng(const QSizeF& size, const std::function<void(QPainter&)>& paint)
{
    constexpr qreal pixelRatioMax = 2, pixelCountMax = 40e6, sideMax = 30'000;
    const qreal pixelRatio = std::min({pixelRatioMax, std::sqrt(pixelCountMax / (size.width() * size.height())),
        sideMax / std::max(size.width(), size.height())});
    QImage image((size * pixelRatio).toSize(), QImage::Format_RGB32);
    if (!image.isNull()) {
        image.fill(Theme::instance().colors().canvas);
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.scale(pixelRatio, pixelRatio);
        paint(painter);
    }
    image.setText(QStringLiteral("Software"), QStringLiteral("HA Lab")); // see isEarlierOutput()
    QBuffer buffer;
    if (!image.save(&buffer, "PNG"))
        return fail(ErrorKind::InvalidInput,
            TopologyExportText::tr("The image is too large for PNG. Save it as SVG.").toStdString());
    return buffer.data().toStdString();
}

} // namespace

Result<std::string> renderSheetAsPng(const lab::picture::DiagramSheet& sheet)
{
    const QRectF bounds(0, 0, sheet.size.width, sheet.size.height);
    return renderPng(bounds.size(), [&](QPainter& painter) { paintFigures(painter, sheet.figures, bounds); });
}

Status writeTopologyImage(TopologyView& view, const QString& path)
{
    const auto snapshot = view.snapshot();
    if (!snapshot)
        return fail(ErrorKind::InvalidInput, TopologyExportText::tr("There is no topology yet.").toStdString());
    if (path.endsWith(QStringLiteral(".svg"), Qt::CaseInsensitive))
        return writeOutputFile(path.toStdString(), OutputKind::Svg,
            lab::picture::renderSvg(
                lab::picture::buildDiagramSheet(*snapshot, snapshot->guide.title), Theme::instance().isDark()));
    if (!path.endsWith(QStringLiteral(".png"), Qt::CaseInsensitive))
        return fail(
            ErrorKind::InvalidInput, TopologyExportText::tr("The name must end with .svg or .png.").toStdString());
    const auto size = view.scene().layout.size;
    const auto selected = view.selectedNode();
    view.setSelectedNode({}); // a selection would dim the links of all other nodes
    const auto bytes = renderPng({size.width, size.height}, [&](QPainter& painter) { view.paintEntireScene(painter); });
    view.setSelectedNode(selected);
    HALAB_TRY(bytes);
    return writeOutputFile(path.toStdString(), OutputKind::Png, *bytes);
}

Status writeDesignImage(const lab::Exercise& design, const QString& path)
{
    const auto sheet = lab::picture::buildDiagramSheet(lab::staticSnapshotOf(design), {});
    if (path.endsWith(QStringLiteral(".svg"), Qt::CaseInsensitive))
        return writeOutputFile(
            path.toStdString(), OutputKind::Svg, lab::picture::renderSvg(sheet, Theme::instance().isDark()));
    if (!path.endsWith(QStringLiteral(".png"), Qt::CaseInsensitive))
        return fail(
            ErrorKind::InvalidInput, TopologyExportText::tr("The name must end with .svg or .png.").toStdString());
    const auto bytes = renderSheetAsPng(sheet);
    HALAB_TRY(bytes);
    return writeOutputFile(path.toStdString(), OutputKind::Png, *bytes);
}

void saveImageAs(QWidget& parent, const QString& format, const std::function<Status(const QString& path)>& write)
{
    const FileDialogOptions dialogOptions{.title = TopologyExportText::tr("Save the topology as an image"),
        .filters = QStringLiteral("%1 (*.%2)").arg(format, format.toLower()),
        .initialPath = QStringLiteral("cluster.") + format.toLower()};
    chooseNewFile(&parent, dialogOptions, [&parent, write](const QString& path) {
        if (const auto status = write(path))
            deliverSavedFile(path);
        else
            showMessageBox(parent.window(), sanitizeText(status.error().toString()));
    });
}

int runDrawCommandWithFonts(const Arguments& arguments)
{
    const auto application = makeApplication();
    std::setlocale(LC_NUMERIC, "C"); // Qt has switched to the user's locale
    return drawDiagram(arguments, [](const lab::picture::DiagramSheet& sheet, bool isDark) {
        Theme::instance().apply(isDark ? Theme::Mode::Dark : Theme::Mode::Light);
        QString text;
        for (const lab::picture::Figure& figure : sheet.figures)
            text += QString::fromStdString(figure.text);
        if (const auto missing = findMissingGlyphs(text, Theme::font(1, QFont::Normal), GlyphTarget::Screen);
            !missing.isEmpty())
            terminal::errorPage("halab draw: warning: no font can print " + formatCodePoints(missing).toStdString() +
                ", so the PNG has boxes or gaps; install a font that has them, or write an SVG\n");
        return renderSheetAsPng(sheet);
    });
}

} // namespace halab::app
