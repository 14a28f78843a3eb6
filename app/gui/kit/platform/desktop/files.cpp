#include "gui/kit/platform/files.h"

#include <QFileDialog>
#include <QRegularExpression>

namespace halab::app {

namespace files_detail {

/// Returns the first extension in a name filter: "PDF (*.pdf)" → "pdf". Returns an empty string for an all-files
/// filter.
QString endingOf(const QString& kind)
{
    static const QRegularExpression first(QStringLiteral("\\(\\*\\.(\\w+)"));
    return first.match(kind).captured(1);
}

QFileDialog* make(QWidget* parent, const FileQuestion& question, QFileDialog::FileMode mode)
{
    auto* dialog = new QFileDialog(parent, question.title, question.place, question.kinds);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(mode);
    return dialog;
}

void open(QWidget* parent, QFileDialog* dialog, const TakeFiles& chosen)
{
    QObject::connect(dialog, &QDialog::accepted, parent, [dialog, chosen] {
        if (const auto paths = dialog->selectedFiles(); !paths.isEmpty())
            chosen(paths);
    });
    dialog->open();
}

/// Adapts a single-path callback so that it can be called with a list of paths.
TakeFiles first(const TakeFile& chosen)
{
    return [chosen](const QStringList& paths) { chosen(paths.front()); };
}

} // namespace files_detail

void chooseFile(QWidget* parent, const FileQuestion& question, const TakeFile& chosen)
{
    using namespace files_detail;
    open(parent, make(parent, question, QFileDialog::ExistingFile), first(chosen));
}

void chooseFiles(QWidget* parent, const FileQuestion& question, const TakeFiles& chosen)
{
    using namespace files_detail;
    open(parent, make(parent, question, QFileDialog::ExistingFiles), chosen);
}

void chooseFolder(QWidget* parent, const FileQuestion& question, const TakeFile& chosen)
{
    using namespace files_detail;
    auto* dialog = make(parent, question, QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    open(parent, dialog, first(chosen));
}

void chooseNewFile(QWidget* parent, const FileQuestion& question, const TakeFile& chosen)
{
    using namespace files_detail;
    auto* dialog = make(parent, question, QFileDialog::AnyFile);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(endingOf(dialog->selectedNameFilter()));
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog,
        [dialog](const QString& kind) { dialog->setDefaultSuffix(endingOf(kind)); });
    open(parent, dialog, first(chosen));
}

void takeDropped(QWidget* /*window*/, const TakeFiles& /*dropped*/) { }

/// On the desktop, the user creates the folder in the dialog or picks an empty one. The suggested name is ignored
/// because it only applies to browser downloads.
void chooseNewFolder(QWidget* parent, const FileQuestion& question, const TakeFile& chosen)
{
    chooseFolder(parent, {.title = question.title}, chosen);
}

void handOver(const QString& /*path*/) { }

} // namespace halab::app
