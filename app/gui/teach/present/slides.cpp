#include "gui/teach/present/slides.h"

#include "common/plain_text.h"
#include "gui/kit/theme/theme.h"
#include "gui/learn/report/print_style.h"
#include "gui/teach/present/scene_view.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/runner/runner.h"

#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>

namespace halab::app {

Status SlideRecorder::open(lab::SessionOptions options)
{
    const auto exercise = lab::loadExercise(makeMachineHost()->host().disk(), options.labFolder, options.timing);
    HALAB_TRY(exercise);
    if (lab::runsOn(exercise->runtimes, "simulated"))
        options.runtime = "simulated";
    return m_player.open({.labFolder = options.labFolder,
        .runtime = options.runtime,
        .binaries = options.binaries,
        .timing = options.timing,
        .seed = options.seed});
}

void SlideRecorder::addScene(const PlayedScene& played)
{
    auto& frame = m_frames.emplace_back(m_builder.build(played, m_player.history()));
    if (auto message = MessageAnimator::glyphOf(played.scene.event)) {
        message->progress = 0.5;
        message->isNews = message->isHeld = true;
        frame.messages = {*message};
    }
}

double SlideRecorder::progress() const
{
    const auto& session = m_player.session();
    const auto stepCount = double(session.exercise().steps.size());
    return session.runner().isFinished() ? 1 : std::max(0, session.runner().currentStep()) / stepCount;
}

Result<QList<SceneFrame>> SlideRecorder::frames() const
{
    if (!m_player.failure().empty())
        return fail(ErrorKind::InvalidInput, m_player.failure());
    return m_frames;
}

QByteArray renderSlides(const QList<SceneFrame>& frames)
{
    auto& theme = Theme::instance();
    const auto mode = theme.mode();
    theme.apply(Theme::Mode::Projector);
    QByteArray bytes;
    {
        SceneView view;
        view.setAttribute(Qt::WA_DontShowOnScreen);
        view.resize(SceneView::referenceSize);
        view.show();
        QBuffer buffer(&bytes);
        buffer.open(QIODevice::WriteOnly);
        QPdfWriter writer(&buffer);
        configurePdfWriter(writer, frames.isEmpty() ? QString() : sanitizeLine(frames.first().snapshot->guide.title));
        writer.setResolution(view.logicalDpiX()); // so that fonts in points have the size that the layout assumed
        writer.setPageSize(
            QPageSize(QSizeF(view.size()) / view.logicalDpiX(), QPageSize::Inch, {}, QPageSize::ExactMatch));
        writer.setPageMargins({});
        QPainter painter(&writer);
        for (qsizetype page = 0; page < frames.size(); ++page) {
            if (page > 0)
                writer.newPage();
            view.showFrame(frames[page]);
            view.setCornerText(QStringLiteral("%1 / %2").arg(page + 1).arg(frames.size()));
            view.render(&painter);
        }
    }
    theme.apply(mode);
    return bytes;
}

} // namespace halab::app
