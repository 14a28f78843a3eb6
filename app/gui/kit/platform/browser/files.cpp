#include "gui/kit/platform/files.h"

#include "base/zip.h"

#include <QCoreApplication>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QMessageBox>
#include <QPointer>
#include <QRegularExpression>
#include <QWidget>

#include <emscripten.h>
#include <map>
#include <string>

/// Opens the browser's file dialog and copies the chosen files into the folder `into`. Then calls halab_files_chosen()
/// with the request ID `question`.
// clang-format off
EM_JS(void, halab_choose_files, (int question, const char* accept, int many, int folders, const char* into, double bytesMax, int filesMax), {
    const target = UTF8ToString(into);
    const input = document.createElement("input");
    input.type = "file";
    input.accept = UTF8ToString(accept);
    input.multiple = !!many;
    input.webkitdirectory = !!folders;
    input.style.display = "none";
    input.addEventListener("change", async () => {
        const files = Array.from(input.files);
        input.remove();
        const bytes = files.reduce((sum, file) => sum + file.size, 0);
        if (bytes > bytesMax || files.length > filesMax)
            return _halab_files_chosen(question, 0);
        for (const file of files) {
            const path = target + "/" + (file.webkitRelativePath || file.name);
            FS.mkdirTree(path.slice(0, path.lastIndexOf("/")));
            FS.writeFile(path, new Uint8Array(await file.arrayBuffer()));
        }
        _halab_files_chosen(question, 1);
    });
    input.addEventListener("cancel", () => {
        input.remove();
        _halab_files_chosen(question, 1); // Finish without files.
    });
    document.body.appendChild(input); // Some browsers discard a detached input.
    input.click();
});
// clang-format on

/// Installs the page's handler for dropped files and folders. Each drop is copied into a new subfolder (1, 2, …) of
/// `into`. Qt's own drag events are not used: they name no files before the drop, and don't support folders.
// clang-format off
EM_JS(void, halab_take_dropped, (const char* into, double bytesMax, int filesMax), {
    const parent = UTF8ToString(into);
    let last = 0;
    const filesIn = async (entry, found) => {
        if (found.length > filesMax)
            return;
        if (entry.isFile) {
            found.push({path : entry.fullPath, file : await new Promise((take, fail) => entry.file(take, fail))});
            return;
        }
        const reader = entry.createReader(); // Returns entries in batches.
        for (let some = [entry]; some.length > 0 && found.length <= filesMax;) {
            some = await new Promise((take, fail) => reader.readEntries(take, fail));
            for (const one of some)
                await filesIn(one, found);
        }
    };
    const take = async (event) => {
        const entries = Array.from(event.dataTransfer.items, (item) => item.webkitGetAsEntry()).filter((entry) => entry);
        const found = [];
        for (const entry of entries)
            await filesIn(entry, found);
        const bytes = found.reduce((sum, one) => sum + one.file.size, 0);
        const number = ++last;
        if (bytes > bytesMax || found.length > filesMax)
            return _halab_files_dropped(number, 0);
        for (const one of found) {
            const path = parent + "/" + number + one.path;
            FS.mkdirTree(path.slice(0, path.lastIndexOf("/")));
            FS.writeFile(path, new Uint8Array(await one.file.arrayBuffer()));
        }
        _halab_files_dropped(number, 1);
    };
    for (const type of ["dragenter", "dragover", "dragleave", "drop"])
        document.addEventListener(type, (event) => {
            if (!event.dataTransfer || !event.dataTransfer.types.includes("Files"))
                return;
            event.preventDefault(); // the browser would show the file instead of this page
            event.stopPropagation();
            if (type === "drop")
                take(event);
        }, true);
});
// clang-format on

// clang-format off
EM_JS(void, halab_download, (const char* name, const char* bytes, int size), {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([HEAPU8.slice(bytes, bytes + size)], {type : "application/octet-stream"}));
    link.download = UTF8ToString(name);
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60000);
});
// clang-format on

namespace halab::app {

namespace {

/// Limits on the total size and the number of files in one selection or drop.
constexpr double bytesMax = 256.0 * 1024 * 1024;
constexpr int filesMax = 2000;

/// Provides tr() with the translation context of this file.
struct FilesText {
    Q_DECLARE_TR_FUNCTIONS(BrowserFiles)
};

/// A file dialog or drop target that waits for the browser to copy files into `folder`.
struct UploadRequest {
    QPointer<QWidget> parent;
    QString folder;
    PathListCallback onChosen;
};

/// Returns the open file dialogs, by request ID.
std::map<int, UploadRequest>& questions()
{
    static std::map<int, UploadRequest> requests;
    return requests;
}

/// Returns the registered recipient of dropped files.
UploadRequest& dropped()
{
    static UploadRequest one;
    return one;
}

/// Converts the first of Qt's name filters to the `accept` attribute of an HTML file input: "Logs (*.log *.txt);;All
/// files (*)" → ".log,.txt". Returns an empty string, which accepts all files, if that filter has no suffixes.
QString endingsOf(const QString& filters)
{
    static const QRegularExpression suffix(QStringLiteral("\\*(\\.\\w+)"));
    QStringList out;
    for (auto found = suffix.globalMatch(filters.section(QStringLiteral(";;"), 0, 0)); found.hasNext();)
        out << found.next().captured(1);
    return out.join(u',');
}

/// Creates a new subfolder of `parent` in the tab's temporary file system and returns its path.
QString newFolder(const QString& parent)
{
    static int last = 0;
    const auto path = parent + u'/' + QString::number(++last);
    QDir().mkpath(path);
    return path;
}

/// Opens the browser's picker for one file, `many` files, or a folder.
void ask(QWidget* parent, const FileDialogOptions& question, bool many, bool folders, const PathListCallback& onChosen)
{
    static int last = 0;
    const auto folder = newFolder(QDir::temp().filePath(QStringLiteral("chosen")));
    questions()[++last] = {.parent = parent, .folder = folder, .onChosen = onChosen};
    halab_choose_files(last, endingsOf(question.filters).toUtf8().constData(), many ? 1 : 0, folders ? 1 : 0,
        folder.toUtf8().constData(), bytesMax, filesMax);
}

/// Completes a browser upload: passes the paths at the top level of the upload folder to the request's callback. If the
/// user chose a folder, the callback gets that folder's path, not the files in it.
void answer(const UploadRequest& question)
{
    QStringList paths;
    const auto found =
        QDir(question.folder).entryInfoList(QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot);
    for (const auto& one : found)
        paths << one.absoluteFilePath();
    if (question.parent && !paths.isEmpty())
        question.onChosen(paths);
}

/// Shows a message that the chosen files exceed the limits.
void refuse(QWidget* parent)
{
    auto* box = new QMessageBox(QMessageBox::NoIcon, FilesText::tr("HA Lab"),
        FilesText::tr("These files are too large for a browser. Choose at most %1 files with 256 MiB in all.")
            .arg(filesMax),
        QMessageBox::Ok, parent);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

/// Passes `path` to the callback from the event loop, as a dialog would.
void later(QWidget* parent, const QString& path, const PathCallback& onChosen)
{
    QMetaObject::invokeMethod(
        parent, [path, onChosen] { onChosen(path); }, Qt::QueuedConnection);
}

/// Returns the file's content, or an empty array if it cannot be read.
QByteArray bytesOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

std::string zipOfFolder(const QString& path)
{
    std::vector<ZipEntry> entries;
    const QDir root = QFileInfo(path).dir(); // Include the folder's own name in the zip.
    for (QDirIterator files(path, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); files.hasNext();) {
        const auto file = files.next();
        entries.push_back({.name = root.relativeFilePath(file).toStdString(),
            .bytes = bytesOf(file).toStdString(),
            .isExecutable = QFileInfo(file).isExecutable()});
    }
    return makeZipArchive(entries);
}

} // namespace

void chooseFile(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    ask(parent, options, false, false, [onChosen](const QStringList& paths) { onChosen(paths.front()); });
}

void chooseFiles(QWidget* parent, const FileDialogOptions& options, const PathListCallback& onChosen)
{
    ask(parent, options, true, false, onChosen);
}

void chooseFolder(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    ask(parent, options, false, true, [onChosen](const QStringList& paths) { onChosen(paths.front()); });
}

void setDropHandler(QWidget* window, const PathListCallback& onDropped)
{
    const auto folder = QDir::temp().filePath(QStringLiteral("dropped"));
    if (dropped().folder.isEmpty())
        halab_take_dropped(folder.toUtf8().constData(), bytesMax, filesMax);
    dropped() = {.parent = window, .folder = folder, .onChosen = onDropped};
}

/// Passes a temporary path for the new file to `onChosen`. Shows no dialog, because the browser decides where the
/// download goes.
void chooseNewFile(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    const auto folder = newFolder(QDir::temp().filePath(QStringLiteral("written")));
    later(parent, folder + u'/' + QFileInfo(options.initialPath).fileName(), onChosen);
}

void chooseNewFolder(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    const bool isPersistent = QFileInfo(options.initialPath).isAbsolute();
    const auto proposed = isPersistent
        ? options.initialPath
        : newFolder(QDir::temp().filePath(QStringLiteral("written"))) + u'/' + options.initialPath;
    auto path = proposed;
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = proposed + u'-' + QString::number(number);
    later(parent, path, onChosen);
}

void deliverSavedFile(const QString& path)
{
    const QFileInfo info(path);
    const auto bytes = info.isDir() ? zipOfFolder(path) : bytesOf(path).toStdString();
    const auto name = info.fileName() + (info.isDir() ? QStringLiteral(".zip") : QString());
    halab_download(name.toUtf8().constData(), bytes.data(), int(bytes.size()));
}

} // namespace halab::app

/// Called from JavaScript when file dialog `number` has closed. `fits` is 0 if the files exceed the limits.
extern "C" EMSCRIPTEN_KEEPALIVE void halab_files_chosen(int number, int fits)
{
    using namespace halab::app;
    const auto question = questions().extract(number);
    if (question.empty())
        return;
    if (fits == 0 && question.mapped().parent)
        refuse(question.mapped().parent);
    else
        answer(question.mapped());
}

/// Called from JavaScript after the user has dropped files on the window. `number` names the subfolder into which the
/// files were copied. `fits` is 0 if the files exceed the upload limits.
extern "C" EMSCRIPTEN_KEEPALIVE void halab_files_dropped(int number, int fits)
{
    using namespace halab::app;
    auto question = dropped();
    question.folder += u'/' + QString::number(number);
    if (fits == 0 && question.parent)
        refuse(question.parent);
    else
        answer(question);
}
