#include "gui/views/topology/picture_file.h"

#include "cli/draw.h"
#include "cluster/picture/svg.h"
#include "common/report_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/running.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/topology_view.h"

#include <QApplication>
#include <QBuffer>
#include <QImage>

#include <clocale>
#include <cmath>

namespace halab::app {

namespace picture_file_detail {

struct PictureFile {
    Q_DECLARE_TR_FUNCTIONS(PictureFile)
};

/// Renders at double resolution, or lower if the image would be too large.
Result<std::string> png(const QSizeF& size, const std::function<void(QPainter&)>& paint)
{
    constexpr qreal sharpest = 2, dotsMax = 40e6, sideMax = 30'000;
    const qreal sharpness = std::min({sharpest, std::sqrt(dotsMax / (size.width() * size.height())),
        sideMax / std::max(size.width(), size.height())});
    QImage image((size * sharpness).toSize(), QImage::Format_RGB32);
    if (!image.isNull()) {
        image.fill(Theme::instance().colors().canvas);
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.scale(sharpness, sharpness);
        paint(painter);
    }
    QBuffer buffer;
    if (!image.save(&buffer, "PNG"))
        return fail(ErrorKind::InvalidInput,
            PictureFile::tr("The picture is too large for PNG. Save it as SVG.").toStdString());
    return buffer.data().toStdString();
}

} // namespace picture_file_detail

Result<std::string> pngOf(const lab::picture::Sheet& sheet)
{
    const QRectF all(0, 0, sheet.size.width, sheet.size.height);
    return picture_file_detail::png(all.size(), [&](QPainter& painter) { paintFigures(painter, sheet.figures, all); });
}

Status writePicture(TopologyView& view, const QString& path)
{
    using namespace picture_file_detail;
    const auto snapshot = view.snapshot();
    if (!snapshot)
        return fail(ErrorKind::InvalidInput, PictureFile::tr("There is no picture yet.").toStdString());
    if (path.endsWith(QStringLiteral(".svg"), Qt::CaseInsensitive))
        return writeReportFile(path.toStdString(),
            lab::picture::svgOf(lab::picture::sheetOf(*snapshot, snapshot->guide.title), Theme::instance().isDark()));
    if (!path.endsWith(QStringLiteral(".png"), Qt::CaseInsensitive))
        return fail(ErrorKind::InvalidInput, PictureFile::tr("The name must end with .svg or .png.").toStdString());
    const auto size = view.scene().layout.size;
    const auto bytes = png({size.width, size.height}, [&](QPainter& painter) { view.paintWhole(painter); });
    HALAB_TRY(bytes);
    return writeReportFile(path.toStdString(), *bytes);
}

void savePicture(TopologyView& view, const QString& format)
{
    using picture_file_detail::PictureFile;
    const FileQuestion question{.title = PictureFile::tr("Save the picture"),
        .kinds = QStringLiteral("%1 (*.%2)").arg(format, format.toLower()),
        .place = QStringLiteral("cluster.") + format.toLower()};
    chooseNewFile(&view, question, [&view](const QString& path) {
        if (const auto status = writePicture(view, path))
            handOver(path);
        else
            tell(view.window(), shownText(status.error().toString()));
    });
}

int drawWithFonts(const Arguments& arguments)
{
    const auto application = makeApplication();
    std::setlocale(LC_NUMERIC, "C"); // Qt has switched to the user's locale
    return drawPicture(arguments, [](const lab::picture::Sheet& sheet, bool isDark) {
        Theme::instance().apply(isDark ? Theme::Mode::Dark : Theme::Mode::Light);
        return pngOf(sheet);
    });
}

} // namespace halab::app
