#include "gui/shell/course_day.h"

#include "common/output/output_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/lab_info.h"
#include "gui/learn/report/glyph_warning.h"
#include "gui/shell/home_page.h"
#include "gui/shell/teaching.h"
#include "gui/shell/window_pages.h"
#include "gui/teach/classroom/certificate_dialog.h"
#include "gui/teach/classroom/class_documents.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/plan/plan_dialog.h"
#include "gui/teach/classroom/student/student_session.h"

#include <QStandardPaths>

#include <algorithm>

namespace halab::app {

namespace {

/// Builds the student's certificate from the exercises finished on this machine. In a class, an exercise counts only if
/// it was finished after the student joined, because others may have used the machine before.
Certificate buildOwnCertificate(const QList<LabInfo>& labs, const SavedSeat& seat)
{
    const bool isInClass = seat.canRejoin(QDateTime::currentDateTime());
    const bool isShared = isInClass && seat.sharesMachine(); // if so, the local progress mixes several students' points
    Certificate certificate{.name = seat.name, .course = seat.course, .from = {}, .to = {}, .exercises = {}};
    for (const auto& lab : labs) {
        auto progress = LabProgress::load(lab.id);
        if (isShared) {
            const auto best =
                seat.labs.value(lab.origin == LabInfo::Origin::Class ? lab.id.section(u'.', 1) : lab.id).best;
            progress.finished = best.isDone();
            progress.score = best.points;
        }
        if (!progress.finished || (isInClass && progress.finishedAt < seat.joinedAt))
            continue;
        const auto day = progress.finishedAt.date();
        certificate.to = std::max(certificate.to, day);
        if (day.isValid())
            certificate.from = certificate.from.isValid() ? std::min(certificate.from, day) : day;
        certificate.exercises << Certificate::Exercise{
            .title = lab.origin == LabInfo::Origin::Own ? CourseDay::tr("%1 (own lab)").arg(lab.title) : lab.title,
            .points = progress.score,
            .isPassed = progress.isPassed(lab.passPoints),
            .outcomes = lab.outcomes};
    }
    if (!certificate.to.isValid())
        certificate.to = QDate::currentDate();
    return certificate;
}

QString pathInDocuments(const QString& name)
{
    return QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation) + u'/' + name;
}

} // namespace

CourseDay::CourseDay(Teaching& teaching, WindowPages& pages)
    : QObject(&pages)
    , m_teaching(teaching)
    , m_pages(pages)
{
}

void CourseDay::editPlan()
{
    auto* desk = m_teaching.classHost();
    const bool isOpen = desk && desk->isOpen();
    const auto plan = isOpen ? desk->plan() : DayPlan::load(QDate::currentDate());
    auto* dialog = new PlanDialog(m_pages.home()->course(), plan, m_pages.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        if (auto* currentDesk = m_teaching.classHost(); currentDesk && currentDesk->isOpen())
            currentDesk->setPlan(dialog->plan());
        else
            dialog->plan().save();
    });
    dialog->open();
}

void CourseDay::startNextPlanItem()
{
    auto* desk = m_teaching.classHost();
    if (!desk || !desk->isOpen() || !desk->plan().hasNext())
        return;
    const auto item = desk->plan().items()[desk->plan().next()];
    if (item.isBreak())
        return desk->beginBreak();
    const auto labs = m_pages.home()->course().labs();
    const auto lab = std::ranges::find(labs, item.lab, &LabInfo::id);
    if (lab == labs.end())
        return showMessageBox(
            m_pages.window(), tr("There is no exercise “%1”. Remove it from the plan.").arg(sanitizeLine(item.lab)));
    if (!lab->isExercise())
        return showMessageBox(m_pages.window(),
            (tr("“%1” cannot be played as it is now.").arg(lab->title) + QStringLiteral("\n\n") + lab->error)
                .trimmed());
    m_teaching.beginExercise(*lab);
}

void CourseDay::saveClassDocuments()
{
    auto* desk = m_teaching.classHost();
    if (!desk || !desk->isOpen())
        return;
    const auto save = [this, desk](const QString& folder) {
        if (!desk->isOpen())
            return; // the class was closed while the dialog was open
        if (const auto saved = desk->saveClassDocuments(folder); !saved)
            return showMessageBox(m_pages.window(),
                tr("Could not save the certificates: %1").arg(sanitizeText(saved.error().toString())));
        showMessageBox(m_pages.window(),
            tr("The certificates of all students and the report of the class are in %1.").arg(sanitizeLine(folder)));
    };
    confirmMissingGlyphs(m_pages.window(), certificatesForAllSeats(desk->roster(), desk->lessons()), [this, save] {
        chooseFolder(m_pages.window(),
            {.title = tr("Choose a folder for the certificates"), .initialPath = pathInDocuments({})}, save);
    });
}

void CourseDay::saveCertificate()
{
    const auto certificate =
        buildOwnCertificate(m_pages.home()->course().labs(), m_teaching.studentSession()->savedSeat());
    if (certificate.passedCount() == 0)
        return showMessageBox(m_pages.window(),
            tr("Your certificate lists the exercises that you have completed with at least %1 points. Complete one "
               "first.")
                .arg(LabInfo::defaultPassPoints));
    auto* dialog = new CertificateDialog(certificate, m_pages.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        const auto save = [this, pdf = certificatePdf(dialog->certificate())](const QString& path) {
            const auto saved =
                writeOutputFile(path.toStdString(), OutputKind::Pdf, {pdf.constData(), std::size_t(pdf.size())});
            if (!saved)
                return showMessageBox(m_pages.window(),
                    tr("Could not save the certificate: %1").arg(sanitizeText(saved.error().toString())));
            deliverSavedFile(path);
        };
        chooseNewFile(m_pages.window(),
            {.title = tr("Save my certificate"),
                .filters = tr("PDF (*.pdf)"),
                .initialPath = pathInDocuments(tr("Certificate") + QStringLiteral(".pdf"))},
            save);
    });
    dialog->open();
}

} // namespace halab::app
